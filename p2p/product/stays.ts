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

/** A deletion other than that of a move, or the end of an arrival. */
const DELETION = /^@(x(?!>$)|-)/;
/** A departure, a deletion, or the end of an arrival. */
const ENDING = /^@[>x-]/;
/** An arrival, a departure, or the end of an arrival. An undelete continues the stay. */
const BOUNDARY = /^@[<>-]/;

/** Whether a record has left the key with this context, or was deleted there. */
export function hasEndedStay(context: CausalContext): boolean {
  return markEntries(context).some(([actor]) => ENDING.test(actor));
}

/**
 * Whether the key can have a record in the Trash: it is deleted, has siblings, or a record was ever deleted there. If
 * that is false for all replicas, it is false for their merge. Undecodable bytes count as true.
 * @param isLive True if the object is known to have a value, which saves decoding its sibling.
 */
export function mayBeInTrash(object: Uint8Array, isLive = false): boolean {
  try {
    const { context, dots } = decodeClocks(object);
    if (dots.length > 1 || markEntries(context).some(([actor]) => DELETION.test(actor))) return true;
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
    const marks = markEntries(decodeSibling(sibling).seen).filter(([actor]) => BOUNDARY.test(actor));
    return { stay: shortHash(utf8Encode(marks.join()), CLOCK_HASH_BYTES).join(), bytes: sibling.length };
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}
