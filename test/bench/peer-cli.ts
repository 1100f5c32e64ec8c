/** Option parsing and formatting for `npm run bench -- peers` and `npm run bench -- beside`. */
import { quantile } from './ratios.ts';
import type { Turn } from './turns.ts';

/** Selects by a comma-separated list of names, and keeps the order of `all`. */
export function chosen<T extends { readonly name: string }>(all: readonly T[], list: string | undefined): T[] {
  const known = all.map(({ name }) => name);
  const names = list?.split(',') ?? known;
  for (const name of names) if (!known.includes(name)) throw new Error(`"${name}" is not one of ${known.join(', ')}`);
  return all.filter(({ name }) => names.includes(name));
}

export function positive(option: string, text: string): number {
  const value = Number(text);
  if (!Number.isFinite(value) || value <= 0) throw new Error(`--${option} must be a positive number`);
  return value;
}

/** Formats the p50 and p99 of all requests, in ms. */
export function percentiles(turns: readonly Turn[]): string {
  const all = turns.flatMap(({ latenciesMs }) => latenciesMs);
  return [quantile(all, 0.5), quantile(all, 0.99)].map((ms) => ms.toFixed(ms < 10 ? 2 : 0)).join(', ');
}
