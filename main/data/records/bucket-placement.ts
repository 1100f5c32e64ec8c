/** Tells a client with several members which keys of a bucket this member owns. */
import type { MemberId } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { BucketPlacement } from '../../contract/index.ts';

export function readBucketPlacement(engine: Engine, self: MemberId, bucket: string): BucketPlacement {
  const { n, r, w, sloppy, resolution } = engine.bucketSettings(bucket);
  return {
    version: placementVersion(engine, self, bucket),
    partitions: engine.partitions,
    owned: engine.partitionsOwned(bucket),
    n,
    r,
    w,
    sloppy,
    resolution,
    routesWrites: routesWrites(engine, self),
  };
}

/** Changes whenever the result of `readBucketPlacement` may have. */
export function placementVersion(engine: Engine, self: MemberId, bucket: string): string {
  const { n, r, w, sloppy, resolution } = engine.bucketSettings(bucket);
  return `${engine.ringVersion()}.${n}.${r}.${w}.${sloppy}.${resolution}.${routesWrites(engine, self)}`;
}

/** A write counts as that of its member's person, in the history and in the notices that it sends. */
function routesWrites(engine: Engine, self: MemberId): boolean {
  return engine.personOf(self) === undefined;
}
