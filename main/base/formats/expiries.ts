/**
 * An *expiry* is the deletion of an expired key. Its marks list the times that no longer expire the record. If the key
 * had siblings, its write id ends with a tag for each value: a history keeps no deletions,
 * so it cannot tell these values from concurrent ones that were deleted earlier.
 *
 *     expired-HASH[.TAGS]
 */
import { type CausalContext, covers, MARKS, marksIn, type ReadSibling, union } from '../../../p2p/index.ts';
import { createWriteId, expiryTagsOf, writeKind } from '../../../p2p/write-id.ts';
import { dotOf, hashOfParts, hasMark, isIn, isLive, latestVersions } from './versions.ts';

const EXPIRED = MARKS.expired.prefix;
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
function taggedBy(expiry: ReadSibling, versions: readonly ReadSibling[]): readonly ReadSibling[] {
  const tags = expiryTagsOf(expiry)?.match(TAG);
  return versions.filter((one) => tags?.includes(tagOf(one)) === true);
}

/** The retries of a write have different dots. */
function tagOf({ writeId, dot }: ReadSibling): string {
  return hashOfParts(writeId || dot).slice(0, TAG_CHARS);
}

/** The newest of these versions that the expiry had seen. */
export function expiredBy({ past }: ReadSibling, versions: readonly ReadSibling[]): ReadSibling | undefined {
  return versions.find((one) => isLive(one) && covers(past, dotOf(one.dot)));
}

/** The values that the expiry deleted, newest first. There are several if the key had siblings. */
export function allExpiredBy(expiry: ReadSibling, versions: readonly ReadSibling[]): readonly ReadSibling[] {
  const tagged = latestVersions(taggedBy(expiry, versions).filter((one) => isIn(expiry.past, one)));
  const newest = expiredBy(expiry, versions);
  return tagged.length > 0 || newest === undefined ? tagged : [newest];
}

/** A program that keeps writing old times to one key must not make its context grow without limit. */
const MARKS_MAX = 32;

/** Whether the version's record was restored after it expired at `ms`. */
export function isRestoredAfterExpiry({ past, writeId, writtenAt }: ReadSibling, ms: number): boolean {
  if (past.upper.get(EXPIRED) === counterOf(ms) || hasMark(past, keptMarks(ms))) return true;
  // An undelete leaves no mark on a device that lacks the expiry rule, or ran 0.4.
  return writeKind({ writeId }) === 'revive' && writtenAt > ms;
}

/** The marks of an expiry at `ms`. Later writes inherit them, so the same time cannot expire the key again. */
export function expiredMarks(over: CausalContext, ms: number): CausalContext {
  const isEarlier = (over.upper.get(EXPIRED) ?? 0) > counterOf(ms);
  return isEarlier && expiryMarksIn(over).upper.size < MARKS_MAX ? keptMarks(ms) : latestMark(ms);
}

/** Exempts the key from expiring at `ms`. The time gets its own actor, because later times raise the shared counter. */
export function keptMarks(ms: number): CausalContext {
  return union(latestMark(ms), { upper: new Map([[EXPIRED + counterOf(ms).toString(36), 1]]), except: [] });
}

/** The counter is the latest time that no longer expires the key. */
function latestMark(ms: number): CausalContext {
  return { upper: new Map([[EXPIRED, counterOf(ms)]]), except: [] };
}

function counterOf(ms: number): number {
  return Math.max(1, Math.ceil(ms));
}

export function expiryMarksIn(context: CausalContext): CausalContext {
  return { upper: new Map(marksIn(context, EXPIRED).map(([name, counter]) => [EXPIRED + name, counter])), except: [] };
}
