/** Conditional writes. docs/design/quorums.md explains why they have one winner at a member, and are no lock in a team. */
import type { ReadOutcome } from '../../../../p2p/index.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { Conditions, ReadResult } from '../../../contract/index.ts';
import { listsTag, mismatchOf, tagList } from '../../../base/formats/entity-tags.ts';
import { optionalFlag, optional } from '../../../base/formats/schemas.ts';
import { isLive } from '../../../base/formats/versions.ts';

export const conditions = { ifMatch: optional(tagList), ifNoneMatch: optional(tagList), ifAbsent: optionalFlag };

export function isConditional({ ifMatch, ifNoneMatch, ifAbsent }: Conditions): boolean {
  return ifMatch !== undefined || ifNoneMatch !== undefined || ifAbsent === true;
}

/** Describes the first condition that is false. */
export function reasonAgainst({ ifMatch, ifNoneMatch, ifAbsent }: Conditions, read: ReadResult): string | undefined {
  const hasValue = read.siblings.some(({ deleted }) => !deleted);
  if (ifMatch !== undefined) {
    if (read.movedTo !== undefined) return 'The key has moved.';
    if (!hasValue) return 'The key has no value.';
    if (ifMatch !== '*' && !listsTag(ifMatch, read.etag, 'strong')) return mismatchOf(read.etag);
  }
  if ((ifAbsent === true || ifNoneMatch === '*') && hasValue) return 'The key has a value already.';
  return listsTag(ifNoneMatch ?? '', read.etag, 'weak') ? 'The value has one of the excluded tags.' : undefined;
}

interface ConditionalWrite extends Conditions {
  readonly context?: string | undefined;
  readonly writeId?: string | undefined;
  readonly isDeletion: boolean;
  readonly isRetry: boolean;
}

/**
 * The context of a put or a deletion that has passed its conditions.
 * @throws ApiError `NOT_FOUND` if there is nothing to delete.
 */
export function contextAfterConditions(write: ConditionalWrite, { context, siblings }: ReadOutcome): string {
  // A retry must not cover the writes that came after its first attempt.
  if (write.isRetry) return siblings.every(({ writeId }) => writeId === write.writeId) ? context : '';
  if (!siblings.some(isLive)) {
    if (write.isDeletion && write.context === undefined) throw new ApiError('NOT_FOUND', 'There is no such key.');
    return context;
  }
  // `If-Match: *` and a list in `If-None-Match` do not show that the client has seen the versions.
  return (write.ifMatch ?? '*') === '*' ? (write.context ?? context) : context;
}
