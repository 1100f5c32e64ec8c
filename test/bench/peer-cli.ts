/** Parses the benchmarks' options. */
import { MEMBERS } from './peer-system.ts';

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

export function teamSize(option: string, text: string): number {
  const size = Number(text);
  if (!Number.isInteger(size) || size < MEMBERS) throw new Error(`--${option} takes integers of at least ${MEMBERS}`);
  return size;
}
