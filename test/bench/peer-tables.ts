/** The tables of `npm run bench -- peers`. */
import { COST_HEAD, costCells, cpuRatioCell, rateOf, ratioCells, ratioHead } from './columns.ts';
import { ENTRIES, type Entry, RELEASE } from './contenders.ts';
import { type Cells, figure } from './results.ts';
import { type Round, timeRatio, turnsOf } from './turns.ts';
import type { Line } from './workloads.ts';

/** The least ratio to etcd, by contender and line. */
const TARGETS: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  'client-nosearch': { put64: 1, get64: 1.5, put1: 0.7, get1: 0.8, aread: 0.7, ablind: 0.6 },
  'http-nosearch': { put64: 0.7, putbatch: 0.6, getbatch: 0.8 },
};

export const PEER_HEAD = [
  'requests',
  'through',
  'keys a second',
  ...ratioHead('ratio to etcd'),
  ...COST_HEAD,
  'rounds',
];

export function peerRow(line: Line, rounds: readonly Round[], { name, title }: Pick<Entry, 'name' | 'title'>): Cells {
  const turns = turnsOf(rounds, name);
  const ratio = name === 'etcd' ? undefined : timeRatio(rounds, 'etcd', name);
  return [line.title, title, figure(rateOf(turns)), ...ratioCells(ratio), ...costCells(turns), String(turns.length)];
}

/** One line's rows of each table, with the heading, by the table's name. */
export function peerTables(line: Line, rounds: readonly Round[]): ReadonlyMap<string, readonly Cells[]> {
  const defaults: Cells[] = [PEER_HEAD];
  const withoutSearch: Cells[] = [[...PEER_HEAD, 'target', 'result']];
  const release: Cells[] = [
    ['requests', 'through', `keys a second in ${RELEASE.name}`, ...ratioHead(`ratio to ${RELEASE.name}`), 'CPU ratio'],
  ];
  for (const entry of ENTRIES) {
    const { name } = entry;
    const turns = turnsOf(rounds, name);
    if (turns.length === 0) continue;
    if ('start' in entry || (entry.hasSearch && !entry.isRelease)) defaults.push(peerRow(line, rounds, entry));
    else if (entry.isRelease) {
      const ratio = timeRatio(rounds, name, entry.base.name);
      const cpu = ratio === undefined ? '' : cpuRatioCell(turnsOf(rounds, entry.base.name), turns);
      release.push([line.title, entry.base.title, figure(rateOf(turns)), ...ratioCells(ratio), cpu]);
    } else {
      const row = peerRow(line, rounds, { name, title: entry.base.title });
      withoutSearch.push([...row, ...targetCells(line, rounds, name)]);
    }
  }
  const tables = Object.entries({ peers: defaults, 'peers-nosearch': withoutSearch, 'peers-release': release });
  return new Map(tables.filter(([, rows]) => rows.length > 1));
}

function targetCells(line: Line, rounds: readonly Round[], name: string): Cells {
  const [target, ratio] = [TARGETS[name]?.[line.name], timeRatio(rounds, 'etcd', name)];
  if (target === undefined || ratio === undefined) return ['', ''];
  return [target.toFixed(2), ratio.middle >= target ? 'met' : 'missed'];
}
