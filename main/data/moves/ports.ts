import { type BucketSettings, type CausalContext, contextOfToken, type ReadSibling } from '../../../p2p/index.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import type { Keys } from '../../base/engine/keys.ts';

/** Everything that moves need from the member. The simulator provides it on virtual time. */
export interface MovePorts {
  readonly keys: Keys;
  readonly bucketSettings: (bucket: string) => BucketSettings;
  readonly clock: Clock;
  /** The member that a move's log entry names. Ports that only read have none. */
  readonly self?: string;
  /** Saves a deletion whose last version may be only on an offline device, so that the version is carried later. */
  readonly awaitDeleted?: (awaited: AwaitedDeletion) => Promise<void>;
}

export interface AwaitedDeletion {
  readonly name: KeyName;
  /** The deletion, or another record's write over it. */
  readonly deletion: Pick<ReadSibling, 'dot' | 'past' | 'writtenAt' | 'writtenBy'>;
  /** Contexts that the deleted record has had at the key. */
  readonly parts: readonly CausalContext[];
}

export function movePortsOf(keys: Keys): MovePorts {
  return { keys, bucketSettings: (bucket) => keys.engine.bucketSettings(bucket), clock: keys.engine.clock };
}

/** Whether late edits follow moves in this bucket. They do only if it keeps siblings and merges them automatically. */
export function isFollowedIn(source: Pick<MovePorts, 'bucketSettings'>, bucket: string): boolean {
  const { merging, resolution } = source.bucketSettings(bucket);
  return merging === 'auto' && resolution === 'siblings';
}

/** The error of a request that must be repeated once all writes of a move have arrived. */
export function stillArriving(): ApiError {
  return new ApiError('QUORUM_UNREACHABLE', t.phrase('moveStillArriving'));
}

/** Gives each read the key's whole context as `withHidden`, so that it has the marks of hidden versions too. */
export function withHiddenContexts(keys: Keys): Keys {
  return {
    ...keys,
    async read({ bucket, key }) {
      const read = await keys.read({ bucket, key });
      return { ...read, withHidden: contextOfToken(bucket, key, read.context) };
    },
  };
}
