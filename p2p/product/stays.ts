/**
 * One key may hold several records in turn. Versions that have seen the same arrivals and departures
 * (`main/data/moves/record/marks.ts`) belong to one *stay*, whose versions `causality/retention.ts` counts separately.
 */
import { MOVED_TYPE } from '../buckets.ts';
import { MalformedError } from '../bytes/byte-reader.ts';
import { shortHash } from '../bytes/short-hash.ts';
import { utf8Encode } from '../bytes/utf8.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { markEntries } from '../causality/marks.ts';
import { decodeClocks, decodeObject, decodeSibling, CLOCK_HASH_BYTES } from '../causality/object-codec.ts';
import type { VersionFacts } from '../causality/retention.ts';
import { MARKS, VACATED } from '../mark-kinds.ts';
import type { ActorId } from '../types.ts';

const DELETIONS = [MARKS.deletion, MARKS.ended];
const ENDINGS = [MARKS.departure, ...DELETIONS];
/** A deletion is no boundary, because an undelete continues the stay. */
const BOUNDARIES = [MARKS.arrival, MARKS.departure, MARKS.ended];
const DELETED_BY_MOVE = MARKS.deletion.prefix + VACATED;

/** Whether a record has left the key with this context, or was deleted there. */
export function hasEndedStay(context: CausalContext): boolean {
  return markEntries(context).some(([actor]) => isMarkOf(ENDINGS, actor));
}

/**
 * Whether the key can have a record in the Trash: it is deleted, has siblings, or a record was ever deleted there. If
 * that is false for all replicas, it is false for their merge. Undecodable bytes count as true.
 * @param isLive True if the object is known to have a value, which saves decoding its sibling.
 */
export function mayBeInTrash(object: Uint8Array, isLive = false): boolean {
  try {
    const { context, dots } = decodeClocks(object);
    if (dots.length > 1) return true;
    if (markEntries(context).some(([actor]) => isMarkOf(DELETIONS, actor) && actor !== DELETED_BY_MOVE)) return true;
    if (isLive) return false;
    return decodeObject(object).siblings.some(({ value, contentType }) => !value && contentType !== MOVED_TYPE);
  } catch (error) {
    if (error instanceof MalformedError) return true;
    throw error;
  }
}

/** Returns `undefined` if the stored version is undecodable. */
export function versionFacts(sibling: Uint8Array): VersionFacts | undefined {
  try {
    const marks = markEntries(decodeSibling(sibling).seen).filter(([actor]) => isMarkOf(BOUNDARIES, actor));
    return { stay: shortHash(utf8Encode(marks.join()), CLOCK_HASH_BYTES).join(), bytes: sibling.length };
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

function isMarkOf(kinds: readonly { readonly prefix: string }[], actor: ActorId): boolean {
  return kinds.some(({ prefix }) => actor.startsWith(prefix));
}
