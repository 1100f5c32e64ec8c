/** Stable codes for the failures of calls. */
import type { Phrase } from './phrase.ts';

export type ErrorCode =
  | 'BAD_REQUEST'
  | 'CONTEXT_MISMATCH'
  | 'NOT_LATER'
  | 'UNAUTHORIZED'
  | 'FORBIDDEN'
  | 'NOT_FOUND'
  | 'METHOD_NOT_ALLOWED'
  | 'PRECONDITION_FAILED'
  | 'VALUE_TOO_LARGE'
  | 'CONTEXT_REQUIRED'
  | 'OVERLOADED'
  | 'QUORUM_UNREACHABLE'
  | 'NO_TEAM'
  | 'TEAM_UNAVAILABLE'
  | 'CONVERTING'
  | 'STORE_READ_ONLY'
  | 'QUARANTINED'
  | 'ALREADY_IN_TEAM'
  | 'FOREIGN_RECORDS'
  | 'HAS_SIBLINGS'
  | 'KEY_EXISTS'
  | 'CHANGED_MEANWHILE'
  | 'CURSOR_EXPIRED'
  | 'PARTIAL_FEED'
  | 'INVITE_INVALID'
  | 'INVITE_REFUSED'
  | 'INVITE_USED'
  | 'INVITER_UNREACHABLE'
  | 'MDNS_OFF'
  | 'NEEDS_UPDATE'
  | 'CANNOT_LISTEN'
  | 'KEYCHAIN_UNAVAILABLE'
  | 'NOT_YET'
  | 'INTERNAL';

export interface ApiErrorBody {
  readonly code: ErrorCode;
  readonly message: string;
  /** @internal The message in translatable form. Sent only over the window's socket. */
  readonly phrase?: Phrase;
  /**
   * With `QUORUM_UNREACHABLE`: the replies required and received, and the copies on disk. `needed` exceeds `r`
   * if no value was found, because ruling a key out takes more replies.
   */
  readonly needed?: number;
  readonly acks?: number;
  readonly durable?: number;
  /** With `QUORUM_UNREACHABLE` on a read: ids of the owners that did not reply and may have the key. */
  readonly silent?: readonly string[];
  /** With `NOT_FOUND`: the key is missing on the reachable devices, but those in `away` may have it. */
  readonly maybeStale?: true;
  readonly away?: readonly string[];
  /** With `maybeStale`: how many devices own the key. */
  readonly owners?: number;
  /** With `maybeStale`: the bucket allows sloppy quorums. */
  readonly sloppy?: true;
  /** With `NOT_FOUND` for a deleted key, or `PRECONDITION_FAILED` for `widen`: the context for writing the key again. */
  readonly context?: string;
  /** With `HAS_SIBLINGS` for a patch with `inConflict`: its fields that are disputed. Absent if the row is locked. */
  readonly disputed?: readonly string[];
  /** Why the member does not meet the request's header `X-Require`. The request has not run. */
  readonly unfit?: 'no-team' | 'removed' | 'quarantined' | 'read-only' | 'converting' | 'leaving' | 'disk-hung';
  /** With `NOT_FOUND` or `PRECONDITION_FAILED` for a moved key: where its value is now. */
  readonly movedTo?: { readonly bucket: string; readonly key: string };
}
