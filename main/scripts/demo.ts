/** `npm run demo [-- --no-open]`: the sample team in a temporary folder, and the "Start here" page. */
import { parseArgs } from 'node:util';
import { openBrowser } from '../base/device/open-browser.ts';
import { shellWord } from '../base/formats/shell-word.ts';
import { runUntilStopped } from './sample-team.ts';
import { serveTour } from './tour/server.ts';
import { Tour } from './tour/tour.ts';

const { values } = parseArgs({ options: { 'no-open': { type: 'boolean' } }, strict: false });

await runUntilStopped({}, async (team) => {
  const page = await serveTour(new Tour(team));
  for (const { person, name, url } of team.members) console.log(`${`${person}, ${name}`.padEnd(24)} ${url}`);
  console.log('Explore the Stock, Bookings and Machines tables, and "Monday meeting" in Notes.');
  console.log('Each Inbox has two conflicts and a comment. Press Ctrl-C to stop the demo.');
  // Programs read the members' URLs from the lines above, so further output belongs below.
  const [first] = team.members;
  const assign = process.platform === 'win32' ? '$env:' : 'export ';
  console.log(
    `\nTo use "npx ringleaf" with ${first.name}: ${assign}RINGLEAF_DATA_DIR=${shellWord(first.node.dataDir)}`,
  );
  console.log(`\nStart here: ${page}`);
  if (values['no-open'] !== true) openBrowser(page);
});
