/**
 * `npm run bench -- moves [NOTES]`: the time to move a folder in a team of three. Each note links to two others, and a
 * tenth as many notes outside the folder link into it by path.
 */
import assert from 'node:assert/strict';
import type { MoveReport } from '../../main/contract/index.ts';
import { eachLimit } from '../../main/shared/each-limit.ts';
import { removeDir, startTeam, temporaryDir } from '../cluster/harness/member-harness.ts';
import { writeToAll } from '../cluster/harness/team-steps.ts';
import { cpuMicros, untilQuiet } from './processes.ts';

const NOTES = Number(process.argv[2] ?? 1_000);
const ROUNDS = 3;
const FILLER = 'The quick brown fox jumps over the lazy dog. '.repeat(20);

const dir = await temporaryDir();
const members = await startTeam(dir, 3, 'Bench');
try {
  const here = members[0] ?? assert.fail();
  const pids = (): number[] => members.map(({ child }) => child.pid ?? 0);
  const cpuSeconds = (): number => cpuMicros(pids()) / 1e6;
  await here.ask('PUT', '/v1/buckets/notes', { body: JSON.stringify({ n: 'all', w: 2, merging: 'auto' }) });
  const texts = new Map<string, string>();
  for (let at = 0; at < NOTES; at += 1) {
    texts.set(`folder 0/note ${at}.md`, `${FILLER}\n\n[[note ${(at + 1) % NOTES}]] [[note ${(at + 7) % NOTES}]]`);
    if (at % 10 === 0) texts.set(`outside ${at}.md`, `${FILLER}\n\n[[folder 0/note ${at}]]`);
  }
  await eachLimit(texts, 16, async ([key, body]) => {
    const headers = { 'content-type': 'text/markdown' };
    await writeToAll(here, `/v1/buckets/notes/keys/${encodeURIComponent(key)}`, { headers, body });
  });
  await here.ask('GET', '/v1/search?q=fox');
  for (let round = 1; round <= ROUNDS; round += 1) {
    await untilQuiet(pids);
    const [from, to] = [round - 1, round].map((number) => ({ bucket: 'notes', key: `folder ${number}/` }));
    const [startMs, startCpu] = [performance.now(), cpuSeconds()];
    const answer = await here.ask('POST', '/v1/move', { body: JSON.stringify({ from, to, folder: true }) });
    const seconds = (performance.now() - startMs) / 1_000;
    const { moved, relinked } = answer.json() as MoveReport;
    assert.equal(moved, NOTES, answer.text.slice(0, 500));
    const cpu = (cpuSeconds() - startCpu).toFixed(1);
    console.log(`${moved} moved, ${relinked} relinked: ${seconds.toFixed(1)} s, ${cpu} s of CPU in all members`);
  }
} finally {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
}
