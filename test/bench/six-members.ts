/**
 * `npm run bench -- six`: compares teams of six and of three members, each with three copies of a key. It has the
 * method of `peers`, and its options `--only`, `--lines`, `--seconds` and `--scale`.
 */
import { parseArgs } from 'node:util';
import { COST_HEAD, costCells, rateOf, ratioCells, ratioHead } from './columns.ts';
import { RINGLEAF_ENTRIES, withContenders } from './contenders.ts';
import { chosen, positive } from './peer-cli.ts';
import { figure, printRows } from './results.ts';
import { runLine, runPreload, timeRatio, turnsOf } from './turns.ts';
import { preloadOf, workloads } from './workloads.ts';

const HEAD = [
  'requests',
  'through',
  'members',
  'keys a second',
  ...ratioHead('ratio to three'),
  ...COST_HEAD,
  'rounds',
];

const { values: options } = parseArgs({
  options: {
    only: { type: 'string', default: 'client' },
    lines: { type: 'string', default: 'put64,get64' },
    seconds: { type: 'string', default: '30' },
    scale: { type: 'string', default: '1' },
  },
});
const seconds = positive('seconds', options.seconds);
const workload = workloads(positive('scale', options.scale));
const lines = chosen(workload.lines, options.lines);
// The release runs only with six members, and its ratio is to three of this checkout too.
const entries = chosen(RINGLEAF_ENTRIES, options.only).flatMap((entry) => {
  const three = { ...entry, baseline: entry.isRelease ? entry.base.name : entry.name };
  const six = { ...three, name: `${entry.name}-six`, size: 6 };
  return entry.isRelease ? [six] : [three, six];
});

await withContenders(entries, async (contenders) => {
  await runPreload(contenders, preloadOf(workload.preload, lines));
  for (const line of lines) {
    const rounds = await runLine(contenders, line, seconds);
    const rows = entries.flatMap(({ name, title, size, baseline }) => {
      const turns = turnsOf(rounds, name);
      if (turns.length === 0) return [];
      const ratio = ratioCells(name === baseline ? undefined : timeRatio(rounds, baseline, name));
      return [[line.title, title, `${size}`, figure(rateOf(turns)), ...ratio, ...costCells(turns), `${turns.length}`]];
    });
    printRows('six', [HEAD, ...rows]);
  }
});
