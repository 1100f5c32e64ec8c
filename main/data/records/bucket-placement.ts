/** Tells a client with several members which keys of a bucket this member owns. */
import type { Engine } from '../../base/engine/engine.ts';
import type { BucketPlacement } from '../../contract/index.ts';

export function readBucketPlacement(engine: Engine, bucket: string): BucketPlacement {
  const { n, r, w, sloppy, resolution } = engine.bucketSettings(bucket);
  return {
    version: placementVersion(engine, bucket),
    partitions: engine.partitions,
    owned: engine.partitionsOwned(bucket),
    n,
    r,
    w,
    sloppy,
    resolution,
    canWrite: true,
  };
}

/** Changes whenever the result of `readBucketPlacement` may have. */
export function placementVersion(engine: Engine, bucket: string): string {
  const { n, r, w, sloppy, resolution } = engine.bucketSettings(bucket);
  return `${engine.ringVersion()}.${n}.${r}.${w}.${sloppy}.${resolution}`;
}
