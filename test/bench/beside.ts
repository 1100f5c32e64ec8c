/**
 * `npm run bench -- beside DIR`: compares this checkout's members and typed client with those built in DIR.
 * Both teams run at once and take turns. Each run starts new teams, in alternating order.
 * test/bench/README.md has the method and the options.
 */
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { cpuRatioCell, rateOf, ratioCell } from './columns.ts';
import { chosen, positive } from './peer-cli.ts';
import { combineRuns, repeat, RUNS_OPTION } from './repeats.ts';
import { type Cells, figure, printTable } from './results.ts';
import { RINGLEAF_CLIENTS, startRingleaf } from './ringleaf.ts';
import { runLine, runPreload, turnsOf, type Contender } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...RUNS_OPTION,
    only: { type: 'string', default: 'client,http' },
    lines: { type: 'string', default: 'put64,get64,put1,get1' },
    seconds: { type: 'string', default: '20' },
    scale: { type: 'string', default: '1' },
  },
});
const [other] = positionals;
if (other === undefined) throw new Error('Name the folder of another checkout.');
const clients = chosen(RINGLEAF_CLIENTS, options.only);
const seconds = positive('seconds', options.seconds);
const scale = positive('scale', options.scale);

async function measure(checkouts: readonly (readonly [string, string])[]): Promise<Cells[]> {
  const rows = [['requests', 'through', 'keys a second', 'in the other', 'ratio', 'CPU ratio']];
  const { preload, lines } = workloads(scale);
  const selected = chosen(lines, options.lines);
  const dir = await temporaryDir();
  const teams = new Map(checkouts.map(([side, checkout]) => [side, startRingleaf(join(dir, side), checkout)]));
  try {
    await Promise.all(teams.values());
    const contenders: Contender[] = [];
    for (const { name, open } of clients)
      for (const [side, team] of teams)
        contenders.push({ name: `${side} ${name}`, system: await team, client: await open(await team) });
    await runPreload(contenders, preloadOf(preload, selected));
    for (const line of selected) {
      const rounds = await runLine(contenders, line, seconds, { warmsEachTurn: true });
      for (const { name, title } of clients) {
        const [ours, theirs] = [turnsOf(rounds, `our ${name}`), turnsOf(rounds, `their ${name}`)];
        if (ours.length === 0) continue;
        const ratios = [ratioCell(rounds, `our ${name}`, `their ${name}`), cpuRatioCell(ours, theirs)];
        rows.push([line.title, title, figure(rateOf(ours)), figure(rateOf(theirs)), ...ratios]);
      }
    }
    return rows;
  } finally {
    await Promise.allSettled([...teams.values()].map(async (team) => (await team).stop()));
    await removeDir(dir);
  }
}

await build({ only: ['main', 'client'] });
const sides = Object.entries({ our: PROJECT_ROOT, their: resolve(other) });
const runs = await repeat(options.runs, (run) => measure(run % 2 === 0 ? sides : sides.toReversed()));
printTable('beside', combineRuns(runs));
