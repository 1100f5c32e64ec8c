/**
 * Changes some fields of a JSON record. The rest of its text stays byte for byte, and the write replaces only the
 * version that it was based on, so concurrent edits are merged or kept as siblings.
 */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import type { ReadSibling } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { FieldPatch, Params, PatchResult, ReadResult } from '../../contract/index.ts';
import { optional } from '../../base/formats/schemas.ts';
import { decodeValue, encodeValue } from '../../base/formats/values.ts';
import { readRecord, withField } from '../../shared/fields/record.ts';
import { parseSource } from '../../shared/merge/json-source.ts';
import { type Period, reversedByMerge } from '../../shared/merge/periods.ts';
import { t } from '../../shared/messages/errors.ts';
import { type Committed, type Decision, replacedAttempt } from './updates/decision.ts';

interface RecordVersion {
  readonly text: string;
  readonly context: string;
  /** The JSON text of each field. */
  readonly fields: ReadonlyMap<string, string>;
}

export const jsonText = v.pipe(
  v.string(),
  v.check((text) => 'root' in parseSource(text), 'a JSON value'),
);

export const fieldPatches = v.pipe(
  v.array(
    v.strictObject({ field: v.string(), to: v.nullable(jsonText), ifOneOf: optional(v.array(v.nullable(v.string()))) }),
  ),
  v.check((all) => new Set(all.map(({ field }) => field)).size === all.length, 'each field only once'),
);

/** The part of a patch that changes fields. */
export type RecordPatch = Pick<Params<'patch'>, 'bucket' | 'key' | 'fields' | 'seen' | 'writeId'>;
/** A write's context replaces `result.context`. */
export type PatchDecision = Decision<Omit<PatchResult, 'write'>>;

/**
 * A field whose condition fails is skipped. With `seen`, it is written anyway, but only `seen.context` is replaced:
 * the other person's edit of that field survives as a sibling. So does an edit that would reverse one of `periods`.
 *
 * @throws ApiError if a change is unconditional and the key does not hold exactly one record.
 */
export function decidePatch(params: RecordPatch, read: ReadResult, periods: readonly Period[] = []): PatchDecision {
  const { fields, seen, writeId } = params;
  const current = recordIn(read);
  if (current === undefined && !isConditional(fields)) throw notOneRecord(read);

  const holds = (patch: FieldPatch): boolean => current !== undefined && meetsCondition(patch, current.fields);
  const applied = seen === undefined ? fields.filter(holds) : fields;
  // A sibling must continue the text that its context stands for, or a count would get later movements twice.
  const isCurrent =
    current !== undefined &&
    (seen === undefined || fields.every(holds)) &&
    reversedUnseen(current.text, params, periods).length === 0;
  const base = isCurrent ? current : seen && parseRecord(seen.text, seen.context);
  if (base === undefined) return { writes: [], result: { applied: [], text: null, context: read.context } };

  const { context } = base;
  const changes = applied.filter(({ field, to }) => (base.fields.get(field) ?? null) !== to);
  const unchanged = { writes: [], result: { applied: applied.map(({ field }) => field), text: base.text, context } };
  if (changes.length === 0 && isConditional(fields)) return unchanged;

  const text = withChanges(base.text, changes);
  // A retry may be based on a newer version, and so produce another text. Conditions make it safe to write that text.
  const identity = isConditional(fields) ? [text, context] : fields;
  const write = {
    value: decodeValue(text, 'utf8'),
    contentType: read.siblings[0]?.contentType || 'application/json',
    ...(context !== '' && { context }),
    ...(writeId !== undefined && { writeId: patchWriteId(writeId, identity) }),
  };
  return {
    writes: [write],
    result: { ...unchanged.result, text },
    // The first attempt arrived and was built upon. Applying the patch again could undo the later write.
    ...(writeId !== undefined &&
      !isConditional(fields) && { ifReused: { ...unchanged, earlier: replacedAttempt(context, 1) } }),
  };
}

export function toPatchResult({ result, write }: Committed<PatchDecision['result']>): PatchResult {
  return write === undefined ? result : { ...result, context: write.context, write };
}

/** @param values The JSON text of each field of the record. */
export function meetsCondition({ field, ifOneOf }: FieldPatch, values: RecordVersion['fields'] | undefined): boolean {
  return ifOneOf?.includes(values?.get(field) ?? null) ?? true;
}

export function isConditional(fields: readonly FieldPatch[]): boolean {
  return fields.every(({ ifOneOf }) => ifOneOf !== undefined);
}

export function withChanges(text: string, changes: readonly FieldPatch[]): string {
  return changes.reduce((source, { field, to }) => withField(source, field, to ?? undefined), text);
}

/** The fields of the periods that a patch reverses in the current record, but not in the version that its user saw. */
export function reversedUnseen(
  current: string,
  { fields, seen }: Pick<Params<'patch'>, 'fields' | 'seen'>,
  periods: readonly Period[],
): readonly string[] {
  if (seen === undefined || periods.length === 0 || parseRecord(seen.text) === undefined) return [];
  const versions = [current, withChanges(seen.text, fields)];
  return reversedByMerge(withChanges(current, fields), versions, periods).flatMap(({ start, end }) => [start, end]);
}

/** The id under which the engine knows the write of a patch. */
export function patchWriteId(writeId: string, identity: unknown): string {
  return createHash('sha256')
    .update(JSON.stringify([writeId, identity]))
    .digest('hex');
}

function recordIn({ siblings: [only, ...others], context }: ReadResult): RecordVersion | undefined {
  const text = only?.encoding === 'utf8' ? only.value : null;
  return text === null || others.length > 0 ? undefined : parseRecord(text, context);
}

/** The record that these versions hold, unless they are several or something else. */
export function parseSoleRecord([only, ...others]: readonly Pick<ReadSibling, 'value' | 'contentType'>[]) {
  const text = only?.value === undefined || others.length > 0 ? undefined : encodeValue(only.value);
  const record = text?.encoding === 'utf8' ? parseRecord(text.value) : undefined;
  return record && { text: record.text, fields: record.fields, contentType: only?.contentType ?? '' };
}

export function parseRecord(text: string, context = ''): RecordVersion | undefined {
  const parsed = parseSource(text);
  const fields = 'root' in parsed ? readRecord(text, parsed.root) : undefined;
  return fields && { text, context, fields: new Map(fields.map(({ name, written }) => [name, written])) };
}

function notOneRecord({ siblings, maybeStale, ownersChanging, movedTo }: ReadResult): ApiError {
  if (siblings.length === 0 && maybeStale === true && !ownersChanging)
    return new ApiError('QUORUM_UNREACHABLE', t.phrase('recordOffline'));
  if (siblings.every(({ deleted }) => deleted))
    return new ApiError('NOT_FOUND', t.phrase('noSuchRecord'), movedTo && { movedTo });
  if (siblings.length > 1) return new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  return new ApiError('BAD_REQUEST', t.phrase('notARecord'));
}
