/** Warns if a bucket does not exist, so that a mistyped name does not silently produce an empty list or backup. */
import type { BucketPage } from '../../contract/index.ts';
import type { Invocation } from '../invocation.ts';
import { showName } from './table.ts';

const NAMED_MAX = 10;

export async function warnOfNoBucket(call: Invocation, bucket: string): Promise<void> {
  // The command has already succeeded, so ignore a failure of this check.
  const { buckets, partial }: Partial<BucketPage> = await call.api.buckets({}).catch(() => ({}));
  // With a partial list, offline devices may have the bucket.
  if (buckets === undefined || partial !== undefined || buckets.includes(bucket)) return;
  const more = buckets.length > NAMED_MAX ? ', …' : '';
  const others =
    buckets.length === 0
      ? 'there are no buckets yet'
      : `available buckets: ${buckets.slice(0, NAMED_MAX).map(showName).join(', ')}${more}`;
  call.warn(`bucket "${showName(bucket)}" not found; ${others}`);
}
