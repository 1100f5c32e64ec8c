/**
 * Counts the local keys that a reader sees in conflict. Last-writer-wins buckets are excluded: they store siblings
 * until the next write, but return only the latest.
 */
import { isInternalBucket, type StoreCounts } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';

export function conflictsShown(
  { conflicts }: Pick<StoreCounts, 'conflicts'>,
  engine: Pick<Engine, 'bucketSettings'> | undefined,
): number {
  let shown = 0;
  for (const [bucket, count] of conflicts)
    if (!isInternalBucket(bucket) && engine?.bucketSettings(bucket).resolution !== 'lww') shown += count;
  return shown;
}
