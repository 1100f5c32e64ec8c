/**
 * Patches the undisputed fields of a record in conflict. Every sibling gets the change, so it survives whichever
 * version is chosen. The first write is enough: its marks let reads and other members complete the rest.
 */
import { randomUUID } from 'node:crypto';
import { contextOfToken, covers, intersection, type ReadOutcome, type ReadSibling } from '../../../../p2p/index.ts';
import { type CausalContext, EMPTY_CONTEXT, union, unionOf, withLastChange } from '../../../../p2p/index.ts';
import { createWriteId, isAmendmentOf } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { unlessRefused } from '../../../base/engine/outcomes.ts';
import { amendmentMarks, hasFieldMarks } from '../../../base/formats/amendments.ts';
import { hasMovementsOf } from '../../../base/formats/movements.ts';
import { contextOf, covering, dotOf, HASH_CHARS, hashOfParts } from '../../../base/formats/versions.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { ColumnSpec, DisputedFields, FieldPatch, ReadResult } from '../../../contract/index.ts';
import { rebaseCell } from '../../../shared/merge/cell-values.ts';
import { isSameJson } from '../../../shared/merge/disputed-fields.ts';
import { type Json, parseLossless } from '../../../shared/merge/json-value.ts';
import { type Period, reversedByMerge } from '../../../shared/merge/periods.ts';
import { t } from '../../../shared/messages/errors.ts';
import { type MergeRules, readMergeRules } from '../../columns/schemas.ts';
import { beyond } from '../../disputes/sides.ts';
import { isConditional, meetsCondition, parseRecord, type PatchDecision, patchWriteId } from '../patch.ts';
import { type RecordPatch, reversedUnseen, withChanges } from '../patch.ts';
import { type KeyWrite, replacedAttempt } from '../updates/decision.ts';
import type { Stored } from '../updates/update-key.ts';
import { type Dispute, oldestFirst, storeSides, textOf } from '../../disputes/dispute.ts';
import { disputedFieldsIn } from './disputed.ts';
import { hasPatchMark, patchMark } from '../../disputes/patch-marks.ts';

export interface Amendment {
  readonly patch: RecordPatch;
  /** The fields that the caller adds to afterwards. */
  readonly counts: readonly string[];
  /** Begins the hash in the id of each write. */
  readonly patchId: string;
  /** The id of the sibling that keeps a rival value. */
  readonly rivalId: string;
  readonly shown: ReadResult;
  readonly self: string;
  readonly nowMs: number;
}

/** An author leaves room for ten characters of an id's hash. The first name the patch, and the rest its sibling. */
const PATCH_CHARS = 7;

function fieldsDisputed(disputed: readonly string[]): ApiError {
  return new ApiError('HAS_SIBLINGS', t.phrase('fieldsDisputed', { fields: disputed.join(', ') }), { disputed });
}

/** Identifies the patch across retries. `undefined` if its conditions make it safe to apply it again. */
function retryIdOf({ fields, writeId }: RecordPatch): string | undefined {
  return writeId === undefined || isConditional(fields) ? undefined : patchWriteId(writeId, fields);
}

/** Whether an attempt of the patch has amended the record. */
export async function hasAmendment(keys: Keys, patch: RecordPatch, read: ReadOutcome): Promise<boolean> {
  const retryId = retryIdOf(patch);
  if (retryId === undefined) return false;
  if (hasPatchMark(contextOf(read), retryId)) return true;
  if (!hasFieldMarks(contextOf(read))) return false;
  // An attempt of release 0.6, or one before the conflict, has left no mark.
  const isAttempt = (version: ReadSibling): boolean =>
    version.writeId === retryId || isAmendmentOf(version, patchIdOf(retryId));
  if (read.siblings.some(isAttempt)) return true;
  const history = await unlessRefused(keys.history({ bucket: patch.bucket, key: patch.key, isHere: true }));
  return history?.versions.some(isAttempt) === true;
}

/**
 * Gives each side of a conflict a sibling of its own, and decides the patch.
 * @returns The current read instead, if there is no conflict, the row is locked, or the edit joins the conflict.
 * @throws ApiError `HAS_SIBLINGS` if a field is disputed.
 */
export async function prepareAmendment(
  keys: Keys,
  given: Pick<Amendment, 'patch' | 'counts' | 'shown' | 'self'>,
  stored: Stored,
): Promise<PatchDecision | ReadOutcome> {
  const { patch, shown } = given;
  const name = { bucket: patch.bucket, key: patch.key };
  const retryId = retryIdOf(patch);
  const isConflict = shown.siblings.length > 1;
  if (!isConflict && !hasFieldMarks(contextOfToken(name.bucket, name.key, shown.context))) return stored.read;
  const isRetry = retryId !== undefined && (await stored.isRetry());
  if (!isConflict && !isRetry) return stored.read;

  // A number that is set replaces all movements so far, so each sibling must have them.
  const setsCount = patch.fields.some(({ field }) => hasMovementsOf(covering(stored.read.siblings), field));
  const { read, dispute } = await storeSides(keys, name, stored.read, setsCount);
  const state = dispute && (await disputedFieldsIn(keys, name, dispute));
  const ids = { patchId: patchIdOf(retryId ?? randomUUID()), rivalId: randomUUID() };
  const amendment = { ...given, ...ids, nowMs: keys.clock.wallMs() };
  if (isRetry) return decideRepeat(amendment, read, state);
  if (dispute !== undefined && state !== undefined)
    return decideAmendment(amendment, dispute, state, await readMergeRules(keys.engine, name.bucket)) ?? read;
  // A write with such a context would decide the conflict.
  if (read.siblings.filter(({ dot }) => covers(seenBy(patch), dotOf(dot))).length > 1)
    throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  return read;
}

function patchIdOf(id: string): string {
  return hashOfParts(id).slice(0, PATCH_CHARS);
}

/** Repeats a stored write, to wait for its quorum. Applying the patch again could undo a later write. */
function decideRepeat(
  { patch, patchId, shown }: Amendment,
  { siblings }: ReadOutcome,
  state: DisputedFields | undefined,
): PatchDecision {
  const [sole] = shown.siblings.length === 1 ? shown.siblings : [];
  const context = sole ? shown.context : '';
  const result = {
    applied: patch.fields.map(({ field }) => field),
    text: state?.merged ?? sole?.value ?? null,
    context,
    ...(state && { disputed: state.disputed }),
  };
  const own = siblings.find((sibling) => isAmendmentOf(sibling, patchId));
  if (own === undefined) return { writes: [], result, earlier: replacedAttempt(context, siblings.length) };
  const { contentType, past, writeId } = own;
  return { writes: [{ value: Buffer.from(textOf(own)), contentType, past, writeId }], result };
}

/**
 * @returns `undefined` if the user has not seen the conflict, so that the edit joins it.
 * @throws ApiError `HAS_SIBLINGS` if a field is disputed.
 */
export function decideAmendment(
  amendment: Amendment,
  dispute: Dispute,
  { disputed, merged }: DisputedFields,
  { periods, specs }: MergeRules,
): PatchDecision | undefined {
  const { counts } = amendment;
  const { fields, seen } = amendment.patch;
  const [now, before] = [merged, textOf(dispute.base)].map((text) => parseRecord(text)?.fields);
  const reversed = reversedUnseen(merged, amendment.patch, periods);
  const holds = (patch: FieldPatch): boolean => !reversed.includes(patch.field) && meetsCondition(patch, now);
  const isChange = ({ field, to }: FieldPatch): boolean => (now?.get(field) ?? null) !== to;
  const rivals = seen === undefined ? [] : fields.filter((one) => !holds(one) && isChange(one));
  const rebased = rivals.flatMap((one) => rebaseRival(one, before?.get(one.field) ?? null, specs) ?? []);
  const refused = [
    ...[...fields.map(({ field }) => field), ...counts].filter((field) => disputed.includes(field)),
    // Only the window sends `seen`. A program may write any field that is not disputed.
    ...(seen === undefined ? [] : periods)
      .filter(({ start, end }) => disputed.includes(start) !== disputed.includes(end))
      .filter((period) => reversesSomeSides(dispute, fields.filter(holds), period))
      .flatMap(({ start, end }) => [start, end]),
    ...rivals.map(({ field }) => field).filter((field) => !rebased.some((one) => one.field === field)),
  ];
  if (refused.length > 0) {
    if (seen !== undefined && counts.length === 0 && sidesSeen(dispute, seenBy(amendment.patch)) < 2) return undefined;
    throw fieldsDisputed([...new Set(refused)]);
  }

  const changes = fields.filter((one) => holds(one) && (isChange(one) || !isConditional(fields)));
  const writes = amendmentsOf(dispute, changes, amendment);
  if (rivals.length > 0)
    writes.push({
      value: Buffer.from(withChanges(textOf(dispute.base), rebased)),
      contentType: dispute.base.contentType,
      past: union(covering([dispute.base]), dispute.countMarks),
      writeId: amendment.rivalId,
    });
  const result = {
    applied: (seen === undefined ? fields.filter(holds) : fields).map(({ field }) => field),
    text: withChanges(merged, [...changes, ...rivals]),
    context: amendment.shown.context,
    disputed: [...disputed, ...rivals.map(({ field }) => field)],
  };
  return { writes, result };
}

/**
 * A rival value as a change of the conflict's base. A cell of several values merges by its difference from the base,
 * which the user may never have seen. Returns `undefined` if a sibling of the base cannot express the edit.
 */
function rebaseRival(patch: FieldPatch, base: string | null, specs: readonly ColumnSpec[]): FieldPatch | undefined {
  const { field, to, ifOneOf = [] } = patch;
  // A sibling with the value of the base would look like no change.
  if (isSameJson(base ?? undefined, to ?? undefined)) return undefined;
  const spec = specs.find((one) => one.field === field);
  if (spec === undefined || ifOneOf.every((seen) => seen === base)) return patch;
  const parse = (json: string | null): Json => (json === null ? null : (parseLossless(json) ?? json));
  const value = rebaseCell(spec, parse(base), ifOneOf.map(parse), parse(to));
  return value === undefined ? undefined : { field, to: JSON.stringify(value) };
}

function seenBy({ bucket, key, seen }: RecordPatch): CausalContext {
  return contextOfToken(bucket, key, seen?.context ?? '');
}

function amendmentsOf(
  { sides, stored, base }: Dispute,
  changes: readonly FieldPatch[],
  { patch, patchId, self, nowMs }: Amendment,
): KeyWrite[] {
  if (changes.length === 0) return [];
  const retryId = retryIdOf(patch);
  const fields = changes.map(({ field }) => field);
  const marks = union(
    amendmentMarks(fields, covering(stored.siblings), { self, nowMs }),
    retryId === undefined ? EMPTY_CONTEXT : patchMark(retryId, contextOf(stored), self),
  );
  const before = parseRecord(textOf(base))?.fields;
  const hasChanged = (text: string): boolean =>
    fields.some((field) => !isSameJson(parseRecord(text)?.fields.get(field), before?.get(field)));
  const byDot = Map.groupBy(stored.siblings, ({ dot }) => dot);
  // After an interruption, a sibling's own change of the field would look like a rival of the amendment.
  return oldestFirst(sides)
    .toSorted((a, b) => Number(hasChanged(b.text)) - Number(hasChanged(a.text)))
    .flatMap((side) => (byDot.get(side.head.dot) ?? []).map((one) => ({ one, side })))
    .map(({ one, side }) => {
      const hash = (patchId + hashOfParts(one.dot)).slice(0, HASH_CHARS);
      return {
        value: Buffer.from(withChanges(textOf(one), changes)),
        contentType: one.contentType,
        past: unionOf([covering([one]), side.marks, marks]),
        writeId: withLastChange(createWriteId(one.origin === 'apart' ? 'apart' : 'amend', hash), one),
      };
    });
}

/** Whether the changes would reverse the period in some sides, but not in all. */
function reversesSomeSides({ sides }: Dispute, changes: readonly FieldPatch[], period: Period): boolean {
  const reversed = sides.filter(({ text }) => reversedByMerge(withChanges(text, changes), [text], [period]).length > 0);
  return reversed.length > 0 && reversed.length < sides.length;
}

/** The number of sides of which the context has any write. */
function sidesSeen({ sides, base }: Dispute, context: CausalContext): number {
  return sides.filter(({ siblings }) => beyond(intersection(covering(siblings), context), base).upper.size > 0).length;
}
