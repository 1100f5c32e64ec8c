/**
 * The set of keys that a Merkle tree covers. A partition's owners depend on the bucket's `n`, so an exchange covers
 * either all buckets with the same `n` (a "class"), or a single bucket.
 */
import type { BucketName, BucketSettings } from '../types.ts';

export interface Scope {
  /** Copies of each key; 0 means one on every member. */
  readonly n: number;
  /** Restricts the scope to this bucket. */
  readonly bucket: BucketName | undefined;
}

export function classOf(n: BucketSettings['n']): number {
  return n === 'all' ? 0 : n;
}

/** Converts a scope's `n` to a bucket setting, where 0 becomes `'all'`. */
export function toCopiesSetting({ n }: Pick<Scope, 'n'>): BucketSettings['n'] {
  return n === 0 ? 'all' : n;
}

export function scopeName({ n, bucket }: Scope): string {
  return bucket === undefined ? `${n}` : `${n} ${bucket}`;
}

export function isInScope({ n, bucket }: Scope, name: BucketName, settings: Pick<BucketSettings, 'n'>): boolean {
  return bucket === undefined ? classOf(settings.n) === n : bucket === name;
}
