/**
 * The write id of an expiry. If the key had siblings, it ends with a tag for each value: a history keeps no deletions,
 * so it cannot tell these values from concurrent ones that were deleted earlier.
 *
 *     expired-HASH[.TAGS]
 */
import type { ReadSibling } from '../../../../p2p/index.ts';
import { createWriteId, expiryTagsOf } from '../../../../p2p/write-id.ts';
import { hashOfParts, isLive } from '../../../base/formats/versions.ts';

const TAG_CHARS = 4;
/** As many as fit into a write id. */
const TAGS_MAX = 10;
const TAG = new RegExp(`.{${TAG_CHARS}}`, 'g');

export function hashOfDots(versions: readonly ReadSibling[]): string {
  return hashOfParts(...versions.map(({ dot }) => dot).toSorted());
}

/** Members that delete the same versions get the same id. */
export function createExpiryId(versions: readonly ReadSibling[]): string {
  const values = versions.filter(isLive).toSorted((a, b) => b.writtenAt - a.writtenAt);
  const tags = versions.length > 1 ? `.${values.slice(0, TAGS_MAX).map(tagOf).join('')}` : '';
  return createWriteId('expire', hashOfDots(versions) + tags);
}

/** The versions whose tags the expiry's id has. */
export function taggedBy(expiry: ReadSibling, versions: readonly ReadSibling[]): readonly ReadSibling[] {
  const tags = expiryTagsOf(expiry)?.match(TAG);
  return versions.filter((one) => tags?.includes(tagOf(one)) === true);
}

/** The retries of a write have different dots. */
function tagOf({ writeId, dot }: ReadSibling): string {
  return hashOfParts(writeId || dot).slice(0, TAG_CHARS);
}
