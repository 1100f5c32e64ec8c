/** Quantiles and ratios of measurements. */

export interface Ratio {
  readonly middle: number;
  readonly least: number;
  readonly most: number;
}

export function formatRatio({ middle, least, most }: Ratio): string {
  return `${middle.toFixed(2)} (${least.toFixed(2)}–${most.toFixed(2)})`;
}

/** The README's rows for the workloads with the highest and the lowest median ratio. */
export function bestAndWorst(ratios: ReadonlyMap<string, Ratio>): readonly (readonly string[])[] {
  const rows = [...ratios]
    .toSorted(([, a], [, b]) => b.middle - a.middle)
    .map(([workload, { middle }]) => `${middle.toFixed(2)} × for ${workload}`);
  const [best, worst] = [rows[0], rows.at(-1)];
  if (best === undefined || worst === undefined) return [];
  return [
    ['best throughput relative to etcd', best],
    ['worst throughput relative to etcd', worst],
  ];
}

/** Prints a baseline, a measurement and their ratio. */
export function line(what: string, floor: number, value: number, wanted: string): void {
  const cells = [floor.toFixed(1).padStart(10), value.toFixed(1).padStart(11), (value / floor).toFixed(2).padStart(8)];
  console.log(`${what.padEnd(54)}${cells.join(' ')}   ${wanted}`);
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

export function quantile(values: readonly number[], of: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * of))] ?? NaN;
}
