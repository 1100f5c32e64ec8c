/** The columns that the comparisons of `turns.ts` share. Each cell holds one number. */
import { quantile, type Ratio } from './ratios.ts';
import { type Cells, figure } from './results.ts';
import { total, type Turn } from './turns.ts';

export const COST_HEAD = ['p50 (ms)', 'p99 (ms)', 'CPU µs: answered', 'idle', 'client'];

export function rateOf(turns: readonly Turn[]): number {
  return total(turns, 'keys') / total(turns, 'seconds');
}

export function ratioHead(title: string): Cells {
  return [title, 'lowest', 'highest'];
}

export function ratioCells(ratio: Ratio | undefined): Cells {
  return [ratio?.middle, ratio?.least, ratio?.most].map((value) => value?.toFixed(2) ?? '');
}

/** The p50 and p99 of all requests, in ms. */
export function latencyCells(turns: readonly Turn[]): Cells {
  const all = turns.flatMap(({ latenciesMs }) => latenciesMs);
  return [quantile(all, 0.5), quantile(all, 0.99)].map((ms) => figure(ms, ms < 10 ? 2 : 0));
}

/** Latencies, and CPU time for each key. */
export function costCells(turns: readonly Turn[]): Cells {
  const fields = ['answeredMicros', 'settledMicros', 'clientMicros'] as const;
  return [...latencyCells(turns), ...fields.map((field) => figure(total(turns, field) / total(turns, 'keys')))];
}

/** The CPU time includes indexing and the client. */
export function cpuRatioCell(dividend: readonly Turn[], divisor: readonly Turn[]): string {
  const cpuOf = (turns: readonly Turn[]): number => total(turns, 'settledMicros') + total(turns, 'clientMicros');
  return (cpuOf(dividend) / cpuOf(divisor)).toFixed(2);
}
