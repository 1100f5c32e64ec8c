/**
 * `npm run bench -- six`: compares teams of six and of three members, each with three copies of a key. It has the
 * method of `peers`, and its options `--only`, `--lines`, `--runs`, `--seconds` and `--scale`.
 */
import { parseArgs } from 'node:util';
import { COST_HEAD, costCells, rateOf, ratioCell } from './columns.ts';
import { RINGLEAF_ENTRIES, withContenders } from './contenders.ts';
import { chosen, positive } from './peer-cli.ts';
import { combineRuns, repeat, RUNS_OPTION } from './repeats.ts';
import { type Cells, figure, printRows } from './results.ts';
import { type Contender, runLine, runPreload, turnsOf } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const HEAD = ['requests', 'through', 'members', 'keys a second', 'ratio to three', ...COST_HEAD];

const { values: options } = parseArgs({
  options: {
    ...RUNS_OPTION,
    only: { type: 'string', default: 'client' },
    lines: { type: 'string', default: 'put64,get64' },
    seconds: { type: 'string', default: '5' },
    scale: { type: 'string', default: '1' },
  },
});
const seconds = positive('seconds', options.seconds);
const scale = positive('scale', options.scale);
const entries = chosen(RINGLEAF_ENTRIES, options.only).flatMap((entry) => [
  { ...entry, baseline: entry.name },
  { ...entry, baseline: entry.name, name: `${entry.name}-six`, size: 6 },
]);

async function measure(contenders: readonly Contender[]): Promise<Cells[]> {
  const workload = workloads(scale);
  const lines = chosen(workload.lines, options.lines);
  const rows = [HEAD];
  await runPreload(contenders, preloadOf(workload.preload, lines));
  for (const line of lines) {
    const rounds = await runLine(contenders, line, seconds);
    for (const { name, title, size, baseline } of entries) {
      const turns = turnsOf(rounds, name);
      if (turns.length === 0) continue;
      const ratio = name === baseline ? '' : ratioCell(rounds, name, baseline);
      rows.push([line.title, title, `${size}`, figure(rateOf(turns)), ratio, ...costCells(turns)]);
    }
  }
  return rows;
}

printRows('six', combineRuns(await repeat(options.runs, () => withContenders(entries, measure))));
