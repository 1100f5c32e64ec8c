/** An empty answer about a bucket may only mean that its name has a slip in it: a backup of nothing must not look like one. */
import type { BucketPage } from '../contract/index.ts';
import type { Invocation } from './invocation.ts';
import { at } from './member-client.ts';
import { showName } from './table.ts';

const NAMED_MAX = 10;

export async function warnOfNoBucket(call: Invocation, bucket: string): Promise<void> {
  // What was asked for is done: a member that stops right after takes nothing from it.
  const { buckets, partial } = (await call.client
    .json({ path: at('buckets') })
    .catch(() => ({}))) as Partial<BucketPage>;
  // Devices that are away may have it.
  if (buckets === undefined || partial !== undefined || buckets.includes(bucket)) return;
  const more = buckets.length > NAMED_MAX ? ', …' : '';
  const others =
    buckets.length === 0
      ? 'there is none yet'
      : `there are ${buckets.slice(0, NAMED_MAX).map(showName).join(', ')}${more}`;
  call.warn(`there is no bucket "${showName(bucket)}"; ${others}`);
}
