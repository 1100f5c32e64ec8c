/** Updates local copies before a walk lists them with `isHere`. */
import { executeWithRetry } from './backoff.ts';
import type { Engine } from './engine.ts';
import { isSetUp, setUp } from './internal-buckets.ts';
import { unlessRefused } from './outcomes.ts';
import type { InternalBucketName } from '../formats/internal-buckets.ts';

/**
 * Sets up those of `buckets` in which an online member has keys, because settings arrive by gossip after the first key.
 * @returns The buckets that are set up now.
 */
export async function setUpUsed(engine: Engine, buckets: readonly InternalBucketName[]): Promise<readonly string[]> {
  const missing = buckets.filter((bucket) => !isSetUp(engine, bucket));
  const used = missing.length === 0 ? undefined : await executeWithRetry(engine, { kind: 'buckets' });
  for (const bucket of missing)
    if (used?.kind === 'buckets' && used.buckets.includes(bucket)) await unlessRefused(setUp(engine, bucket));
  return buckets.filter((bucket) => isSetUp(engine, bucket));
}

/**
 * Compares a bucket that is on every device with the online members, and fetches the writes that this device missed.
 * @returns Whether this device now has all that those members have.
 */
export async function fetchMissed(engine: Pick<Engine, 'execute' | 'clock'>, bucket: string): Promise<boolean> {
  const repair = await executeWithRetry(engine, { kind: 'repair', bucket });
  return repair.kind === 'repaired' && repair.leftOut === undefined && repair.repaired === repair.differing;
}
