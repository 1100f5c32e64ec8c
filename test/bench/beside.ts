/**
 * `npm run bench -- beside DIR`: compares this checkout's members and typed client with those built in DIR.
 * Both teams run at once and take turns. A second pass starts new teams in the opposite order.
 * test/bench/README.md has the method and the options.
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { cpuRatioCell, latencyCells, ratioCells, ratioHead } from './columns.ts';
import { chosen, positive } from './peer-cli.ts';
import { printTable } from './results.ts';
import { RINGLEAF_CLIENTS, startRingleaf, type Ringleaf } from './ringleaf.ts';
import { runLine, runPreload, timeRatio, turnsOf, type Contender, type Round } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', default: 'client,http' },
    lines: { type: 'string', default: 'put64,get64,put1,get1' },
    seconds: { type: 'string', default: '60' },
    scale: { type: 'string', default: '1' },
  },
});
const [other] = positionals;
if (other === undefined) throw new Error('Name the folder of another checkout.');
const clients = chosen(RINGLEAF_CLIENTS, options.only);
const seconds = positive('seconds', options.seconds);
const scale = positive('scale', options.scale);
const roundsByLine = new Map<string, Round[]>();

async function runPass(checkouts: readonly (readonly [string, string])[]): Promise<void> {
  const { preload, lines } = workloads(scale);
  const selected = chosen(lines, options.lines);
  const dir = await temporaryDir();
  const teams = new Map<string, Ringleaf>();
  try {
    for (const [side, checkout] of checkouts) teams.set(side, await startRingleaf(join(dir, side), checkout));
    const contenders: Contender[] = [];
    for (const { name, open } of clients)
      for (const [side, system] of teams)
        contenders.push({ name: `${side} ${name}`, system, client: await open(system) });
    await runPreload(contenders, preloadOf(preload, selected));
    for (const line of selected) {
      const rounds = await runLine(contenders, line, seconds / 2);
      roundsByLine.set(line.title, [...(roundsByLine.get(line.title) ?? []), ...rounds]);
    }
  } finally {
    await Promise.all([...teams.values()].map((team) => team.stop()));
    await removeDir(dir);
  }
}

await build({ only: ['main', 'client'] });
const sides = Object.entries({ our: PROJECT_ROOT, their: resolve(other) });
await runPass(sides);
await runPass(sides.toReversed());
const latencyHead = ['p50 (ms)', 'p99 (ms)', 'other p50', 'other p99'];
const rows = [['requests', 'through', ...ratioHead('time ratio'), 'CPU ratio', ...latencyHead, 'rounds']];
for (const [line, rounds] of roundsByLine)
  for (const { name, title } of clients) {
    const [ours, theirs] = [turnsOf(rounds, `our ${name}`), turnsOf(rounds, `their ${name}`)];
    if (ours.length === 0) continue;
    rows.push([
      line,
      title,
      ...ratioCells(timeRatio(rounds, `our ${name}`, `their ${name}`)),
      cpuRatioCell(ours, theirs),
      ...latencyCells(ours),
      ...latencyCells(theirs),
      String(rounds.length),
    ]);
  }
printTable('beside', rows);
