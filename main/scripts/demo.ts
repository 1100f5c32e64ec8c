/** `npm run demo`: the sample team in a temporary folder. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runUntilStopped, SampleTeam } from './sample-team.ts';

const dir = await mkdtemp(join(tmpdir(), 'ringleaf-demo-'));
const team = new SampleTeam(dir);

await runUntilStopped(
  async () => {
    await team.open();
    for (const { person, name, url } of team.members) console.log(`${`${person}, ${name}`.padEnd(24)} ${url}`);
    console.log('Look at the tables Stock, Suppliers and Machines, and at "Monday meeting" in Notes.');
    console.log('Two conflicts wait in the Inbox, and a comment for each person. Ctrl-C stops all.');
  },
  async () => {
    await team.close();
    await rm(dir, { recursive: true, force: true });
  },
);
