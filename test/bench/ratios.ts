/** Quantiles and ratios of measurements. */
import type { Cells } from './results.ts';

export interface Ratio {
  readonly middle: number;
  readonly least: number;
  readonly most: number;
}

/**
 * The README's rows for the workloads with the highest and the lowest median ratio.
 * @param rows A table of `peers`, whose rows begin with the requests and the client.
 */
export function bestAndWorst([head = [], ...rows]: readonly Cells[], what: string): readonly Cells[] {
  const at = head.indexOf('ratio to etcd');
  const sorted = rows.filter((row) => row[at] !== '').toSorted((a, b) => Number(b[at]) - Number(a[at]));
  const [best, worst] = [sorted[0], sorted.at(-1)];
  if (best === undefined || worst === undefined) return [];
  return Object.entries({ best, worst }).map(([rank, row]) => [
    `${rank} ${what}: ${row[0]} (${row[1]})`,
    row[at] ?? '',
  ]);
}

/** Prints a baseline, a measurement and their ratio. */
export function line(what: string, floor: number, value: number, wanted: string): void {
  const cells = [floor.toFixed(1).padStart(10), value.toFixed(1).padStart(11), (value / floor).toFixed(2).padStart(8)];
  console.log(`${what.padEnd(54)}${cells.join(' ')}   ${wanted}`);
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/** The median, with the mean of two middle values. `median` takes the upper one, which would favour one side. */
export function middleOf(values: readonly number[]): number {
  return (median(values) - median(values.map((value) => -value))) / 2;
}

export function quantile(values: readonly number[], of: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * of))] ?? NaN;
}
