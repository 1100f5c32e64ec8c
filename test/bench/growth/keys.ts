/** The keys of the `growth` benchmark. A key's name and values are pure functions of its index. */
import { createHash } from 'node:crypto';

export const VALUE_BYTES = 100;
export const BATCH_KEYS = 1_000;

/** Incompressible bytes. The load writes version 0. */
export function valueAt(index: number, version = 0): Buffer {
  return createHash('shake256', { outputLength: VALUE_BYTES }).update(`${index} ${version}`).digest();
}

/** The indexes from `from` up to, but excluding, `to`. */
export function indexesOf(from: number, to: number): number[] {
  return Array.from({ length: to - from }, (_, offset) => from + offset);
}

export function batchesOf(indexes: readonly number[]): number[][] {
  return indexesOf(0, Math.ceil(indexes.length / BATCH_KEYS)).map((batch) =>
    indexes.slice(batch * BATCH_KEYS, (batch + 1) * BATCH_KEYS),
  );
}
