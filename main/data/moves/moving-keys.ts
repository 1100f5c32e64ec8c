import type { CausalContext, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import type { Keys } from '../../base/engine/keys.ts';

/** The keys with which a member makes and repairs moves. Any `Keys` will do for code that only reads. */
export interface MovingKeys extends Keys {
  /** The member that a move's log entry names. */
  readonly self?: string;
  /** Saves a deletion whose last version may be only on an offline device, so that the version is carried later. */
  readonly awaitDeleted?: (awaited: AwaitedDeletion) => Promise<void>;
  /** Writes what a conflict holds only in marks, which a move's copies would lack. Returns the new read. */
  readonly storeSides?: (keys: Keys, name: KeyName, read: ReadOutcome) => Promise<ReadOutcome>;
}

export interface AwaitedDeletion {
  readonly name: KeyName;
  /** The deletion, or another record's write over it. */
  readonly deletion: Pick<ReadSibling, 'dot' | 'past' | 'writtenAt' | 'writtenBy'>;
  /** Contexts that the deleted record has had at the key. */
  readonly parts: readonly CausalContext[];
}

/** The error of a request that must be repeated once all writes of a move have arrived. */
export function stillArriving(): ApiError {
  return new ApiError('QUORUM_UNREACHABLE', t.phrase('moveStillArriving'));
}
