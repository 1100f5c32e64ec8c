/** The columns that the comparisons of `turns.ts` share. Each cell holds one number. */
import { quantile } from './ratios.ts';
import { type Cells, figure } from './results.ts';
import { type Round, total, type Turn, turnsOf } from './turns.ts';

export const COST_HEAD = ['p99 (ms)', 'CPU (µs)'];

export function rateOf(turns: readonly Turn[]): number {
  return total(turns, 'keys') / total(turns, 'seconds');
}

/** One contender's rate divided by another's. Empty if the other did not take part. */
export function ratioCell(rounds: readonly Round[], name: string, other: string): string {
  const others = turnsOf(rounds, other);
  return others.length === 0 ? '' : (rateOf(turnsOf(rounds, name)) / rateOf(others)).toFixed(2);
}

/** The p99 of all requests, and the members' CPU time for each key, with indexing. */
export function costCells(turns: readonly Turn[]): Cells {
  const latenciesMs = turns.flatMap((turn) => turn.latenciesMs);
  return [figure(quantile(latenciesMs, 0.99)), figure(total(turns, 'settledMicros') / total(turns, 'keys'))];
}

/** The CPU time includes indexing and the client. */
export function cpuRatioCell(dividend: readonly Turn[], divisor: readonly Turn[]): string {
  const cpuOf = (turns: readonly Turn[]): number => total(turns, 'settledMicros') + total(turns, 'clientMicros');
  return (cpuOf(dividend) / cpuOf(divisor)).toFixed(2);
}
