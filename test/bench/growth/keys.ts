/** The keys of the `growth` benchmark. A key's name and values are pure functions of its index. */
import { createHash } from 'node:crypto';
import { SeededRandom } from '../../sim/world/random.ts';

const VALUE_BYTES = 100;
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

/** Draws distinct indexes below `size`, uniformly and always the same. */
export function sampleOf(size: number, count: number): number[] {
  const random = new SeededRandom(1, 'growth');
  // A Fisher–Yates shuffle that stores only the positions that it has changed.
  const moved = new Map<number, number>();
  return indexesOf(0, Math.min(count, size)).map((position) => {
    const drawn = random.between(position, size - 1);
    const index = moved.get(drawn) ?? drawn;
    moved.set(drawn, moved.get(position) ?? position);
    return index;
  });
}
