/** Why a call was not carried out, in codes that stay. */
import type { Phrase } from './phrase.ts';

export type ErrorCode =
  | 'BAD_REQUEST'
  | 'CONTEXT_MISMATCH'
  | 'NOT_LATER'
  | 'UNAUTHORIZED'
  | 'FORBIDDEN'
  | 'NOT_FOUND'
  | 'METHOD_NOT_ALLOWED'
  | 'VALUE_TOO_LARGE'
  | 'CONTEXT_REQUIRED'
  | 'OVERLOADED'
  | 'QUORUM_UNREACHABLE'
  | 'NO_TEAM'
  | 'STORE_READ_ONLY'
  | 'QUARANTINED'
  | 'ALREADY_IN_TEAM'
  | 'FOREIGN_RECORDS'
  | 'HAS_SIBLINGS'
  | 'INVITE_INVALID'
  | 'INVITE_REFUSED'
  | 'INVITE_USED'
  | 'INVITER_UNREACHABLE'
  | 'MDNS_OFF'
  | 'CANNOT_LISTEN'
  | 'KEYCHAIN_UNAVAILABLE'
  | 'NOT_YET'
  | 'INTERNAL';

export interface ApiErrorBody {
  readonly code: ErrorCode;
  readonly message: string;
  /** The message for translation. Only the window's socket carries it. */
  readonly phrase?: Phrase;
  /** `QUORUM_UNREACHABLE`: what was asked for, what answered, what is on disk somewhere. */
  readonly needed?: number;
  readonly acks?: number;
  readonly durable?: number;
  /** `QUORUM_UNREACHABLE` of a read: member ids of owners that did not answer. They may have the key. */
  readonly silent?: readonly string[];
  /** `NOT_FOUND` as far as the devices can tell that are there; `away` may have it. */
  readonly maybeStale?: true;
  readonly away?: readonly string[];
  /** `NOT_FOUND` of a deleted key: covers the deletions, hand it back to write the key again. */
  readonly context?: string;
}
