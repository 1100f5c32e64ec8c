/** The rows of a comparison with other systems. */
import { COST_HEAD, costCells, rateOf, ratioCell } from './columns.ts';
import type { ContenderSpec } from './contenders.ts';
import { type Cells, figure } from './results.ts';
import { type Round, turnsOf } from './turns.ts';
import type { Line } from './workloads.ts';

export function peerHead(entries: readonly ContenderSpec[]): Cells {
  const ratios = entries.filter(isPeer).map(({ title }) => `ratio to ${title}`);
  return ['requests', 'through', 'keys a second', ...ratios, ...COST_HEAD];
}

export function peerRows(entries: readonly ContenderSpec[], line: Line, rounds: readonly Round[]): Cells[] {
  return entries.flatMap((entry) => {
    const turns = turnsOf(rounds, entry.name);
    if (turns.length === 0) return [];
    const ratios = entries.filter(isPeer).map(({ name }) => (isPeer(entry) ? '' : ratioCell(rounds, entry.name, name)));
    return [[line.title, entry.title, figure(rateOf(turns)), ...ratios, ...costCells(turns)]];
  });
}

function isPeer(entry: ContenderSpec): boolean {
  return 'needs' in entry;
}
