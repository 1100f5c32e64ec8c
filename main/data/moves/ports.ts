import type { BucketSettings } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { KeyOrder } from '../../base/engine/key-order.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/errors.ts';

/** Everything that moves need from the member. The simulator provides it on virtual time. */
export interface MovePorts {
  readonly keys: Pick<BulkAccess, 'read' | 'history' | 'write'>;
  readonly keyOrder: KeyOrder;
  readonly bucketSettings: (bucket: string) => BucketSettings;
  readonly clock: Clock;
  /** The member that a move's log entry names. Ports that only read have none. */
  readonly self?: string;
  /** If absent, writes behave as in a team below level 3. */
  readonly level?: { readonly reach: (feature: 'acts') => Promise<boolean> };
}

/** Moves always use the offline fallback. */
export function movePortsOf(engine: Pick<Engine, 'execute' | 'clock' | 'keyOrder' | 'bucketSettings'>): MovePorts {
  return {
    keys: new BulkAccess(engine, true),
    keyOrder: engine.keyOrder,
    bucketSettings: (bucket) => engine.bucketSettings(bucket),
    clock: engine.clock,
  };
}

/** Whether late edits follow moves in this bucket. They do only if it keeps siblings and merges them automatically. */
export function isFollowedIn({ bucketSettings }: MovePorts, bucket: string): boolean {
  const { merging, resolution } = bucketSettings(bucket);
  return merging === 'auto' && resolution === 'siblings';
}

/** The error of a request that must be repeated once all writes of a move have arrived. */
export function stillArriving(): ApiError {
  return new ApiError('QUORUM_UNREACHABLE', t.phrase('moveStillArriving'));
}
