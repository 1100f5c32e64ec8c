/**
 * An *amendment* changes undisputed fields in one sibling of a conflict, and keeps that sibling's author and time. Its
 * marks form a version vector for each field, which orders the field's amendments without any history:
 *
 *     @f  field 8 │ device 8      the counter is the time of the device's last amendment of the field
 */
import { type CausalContext, difference, markEntries, type ReadOutcome, MARKS } from '../../../p2p/index.ts';
import type { ReadSibling } from '../../../p2p/index.ts';
import { hasLastChange, writeKind } from '../../../p2p/write-id.ts';
import { hashOfParts } from './versions.ts';

const PREFIX = MARKS.amended.prefix;
const ID_CHARS = 8;
const FIELD_END = PREFIX.length + ID_CHARS;
/** Takes the place of a device when rival values have moved to siblings of their own. */
const RELEASED = '';
const NO_FIELD = '.'.repeat(ID_CHARS);

/** Whether a conflict may involve amendments. This needs no reads. */
export function hasAmendments({ siblings }: ReadOutcome): boolean {
  const isAmended = (one: ReadSibling): boolean =>
    hasLastChange(one) && (['amend', 'merge', 'apart'].includes(writeKind(one)) || hasFieldMarks(one.past));
  return siblings.length > 1 && siblings.some(isAmended);
}

export function hasFieldMarks(context: CausalContext): boolean {
  return markEntries(context).some(([actor]) => actor.startsWith(PREFIX));
}

export function fieldIdOf(field: string): string {
  return PREFIX + idOf(field);
}

/** The ids of the fields that the context has marks of. */
export function markedFieldsIn(context: CausalContext): readonly string[] {
  const actors = markEntries(context).flatMap(([actor]) => (actor.startsWith(PREFIX) ? [actor] : []));
  return [...new Set(actors.map((actor) => actor.slice(0, FIELD_END)))];
}

export function vectorOf(context: CausalContext, fieldId: string): CausalContext {
  return { upper: new Map(markEntries(context).filter(([actor]) => actor.startsWith(fieldId))), except: [] };
}

/** The marks of the amendments that a version has beyond a context. */
export function amendmentsSince(version: ReadSibling, context: CausalContext): CausalContext {
  const isNew = ([actor, counter]: readonly [string, number]): boolean =>
    actor.startsWith(PREFIX) && counter > (context.upper.get(actor) ?? 0);
  return { upper: new Map(hasLastChange(version) ? markEntries(version.past).filter(isNew) : []), except: [] };
}

export function includes(vector: CausalContext, other: CausalContext): boolean {
  return difference(other, vector).upper.size === 0;
}

/** The marks of an amendment that follows all those in `seen`, whatever the clocks say. */
export function amendmentMarks(
  fields: readonly string[],
  seen: CausalContext,
  { self, nowMs }: { readonly self: string; readonly nowMs: number },
): CausalContext {
  const ids = fields.map(fieldIdOf);
  const counter = Math.max(Math.floor(nowMs), ...ids.map((id) => lastOf(vectorOf(seen, id))[1] + 1));
  return { upper: new Map(ids.map((id) => [id + idOf(self), counter])), except: [] };
}

/** The mark after which a field's value is its sibling's own again, to be compared with the base. */
export function releaseMark(vector: CausalContext, fieldId: string): CausalContext {
  return { upper: new Map([[fieldId + RELEASED, lastOf(vector)[1] + 1]]), except: [] };
}

/**
 * A mark that only the sibling of this rival value has. Every release takes a merge for the base if all other siblings
 * have its whole context.
 */
export function rivalMark(vector: CausalContext): CausalContext {
  const [actor, counter] = lastOf(vector);
  return { upper: new Map([[PREFIX + NO_FIELD + idOf(actor), counter]]), except: [] };
}

export function rivalMarksIn(context: CausalContext): CausalContext {
  return vectorOf(context, PREFIX + NO_FIELD);
}

export function isReleased(vector: CausalContext): boolean {
  return vector.upper.size > 0 && lastOf(vector)[0].slice(FIELD_END) === RELEASED;
}

/** The author and time of the last amendment; `undefined` if none of `members` made it. */
export function lastAmendmentOf(
  vector: CausalContext,
  members: readonly string[],
): Pick<ReadSibling, 'writtenBy' | 'writtenAt'> | undefined {
  const [actor, writtenAt] = lastOf(vector);
  const writtenBy = members.find((member) => idOf(member) === actor.slice(FIELD_END));
  return writtenBy === undefined ? undefined : { writtenBy, writtenAt };
}

/** An amendment wins a tie with a release, which cannot have seen it. */
function lastOf({ upper }: CausalContext): readonly [string, number] {
  return [...upper].toSorted(([a, first], [b, second]) => second - first || (a < b ? 1 : -1))[0] ?? ['', 0];
}

function idOf(text: string): string {
  return hashOfParts(text).slice(0, ID_CHARS);
}
