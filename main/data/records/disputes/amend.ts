/**
 * Patches the undisputed fields of a record in conflict. Every sibling gets the change, so it survives whichever
 * version is chosen. The first write is enough: its marks let reads and other members complete the rest.
 */
import { randomUUID } from 'node:crypto';
import { contextOfToken, covers, intersection, type ReadOutcome, type ReadSibling } from '../../../../p2p/index.ts';
import { type CausalContext, EMPTY_CONTEXT, union, unionOf, withLastChange } from '../../../../p2p/index.ts';
import { createWriteId, isAmendmentOf } from '../../../../p2p/write-id.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { withFallback } from '../../../base/engine/offline-fallback.ts';
import { execute, toWriteResult, unlessRefused } from '../../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../../base/engine/time-limit.ts';
import { hasMovementsOf } from '../../../base/formats/movements.ts';
import { contextOf, covering, dotOf, HASH_CHARS, hashOfParts } from '../../../base/formats/versions.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type {
  DisputedFields,
  FieldPatch,
  KeyName,
  Params,
  PatchResult,
  ReadResult,
  WriteResult,
} from '../../../contract/index.ts';
import { groupBy } from '../../../shared/group-by.ts';
import { isSameJson } from '../../../shared/merge/disputed-fields.ts';
import { type Period, reversedByMerge } from '../../../shared/merge/periods.ts';
import { t } from '../../../shared/messages/errors.ts';
import { readForWrite, readOptionsOf } from '../../../shared/reads.ts';
import { readPeriods } from '../../columns/schemas.ts';
import { type MovePorts, movePortsOf } from '../../moves/ports.ts';
import { hasWrite } from '../conditions.ts';
import { isConditional, meetsCondition, parseRecord, patchWriteId, reversedUnseen, withChanges } from '../patch.ts';
import {
  amendmentMarks,
  beyond,
  type Dispute,
  hasFieldMarks,
  oldestFirst,
  storeSides,
  textOf,
} from '../../moves/disputes/dispute.ts';
import { disputedFieldsIn } from './disputed.ts';
import { hasPatchMark, patchMark } from '../../moves/disputes/patch-marks.ts';

type Patch = Omit<Params<'patch'>, 'add' | 'inConflict'>;
type Put = Pick<ReadSibling, 'contentType' | 'past' | 'writeId'> & { readonly text: string };

interface Attempt {
  readonly patch: Patch;
  /** Identifies the patch across retries. `undefined` if a retry need not be recognized. */
  readonly retryId: string | undefined;
  /** Begins the hash in the id of each write. */
  readonly patchId: string;
  readonly shown: ReadResult;
  readonly put: (put: Put) => Promise<WriteResult>;
  readonly self: string;
  readonly nowMs: number;
}

/** An author leaves room for ten characters of an id's hash. The first name the patch, and the rest its sibling. */
const PATCH_CHARS = 7;

function fieldsDisputed(disputed: readonly string[]): ApiError {
  return new ApiError('HAS_SIBLINGS', t.phrase('fieldsDisputed', { fields: disputed.join(', ') }), { disputed });
}

/**
 * Calls for one key must not overlap.
 * @param shown A read of the key.
 * @param counts The fields that the caller adds to afterwards.
 * @returns `undefined` if the patch is left to `applyRecordPatch`, because there is no conflict or the row is locked.
 * @throws ApiError `HAS_SIBLINGS` if a field is disputed.
 */
export async function amendRecord(
  { engine, self }: { readonly engine: Engine; readonly self: string },
  patch: Patch,
  shown: ReadResult,
  counts: readonly string[],
): Promise<PatchResult | undefined> {
  const { bucket, key, fields, seen: _, writeId, ...options } = patch;
  const name = { bucket, key };
  const isAmended = hasFieldMarks(contextOfToken(bucket, key, shown.context));
  // Conditions make it safe to apply a patch again.
  const retryId = writeId === undefined || isConditional(fields) ? undefined : patchWriteId(writeId, fields);
  if (shown.siblings.length < 2 && (!isAmended || retryId === undefined)) return undefined;

  const ports = movePortsOf(openKeys(withTimeLimit(engine, options)));
  const get = { kind: 'get', ...name, ...readOptionsOf(options) } as const;
  const first = await readForWrite(options, (choice) => execute(engine, { ...get, ...choice }, 'read'));
  const patchId = hashOfParts(retryId ?? randomUUID()).slice(0, PATCH_CHARS);
  const isRetry =
    retryId !== undefined &&
    (hasWrite({ ...name, writeId: retryId }, first) ||
      hasPatchMark(contextOf(first), retryId) ||
      (isAmended && (await hasUnmarkedAttempt(ports, name, first, { retryId, patchId }))));
  if (shown.siblings.length < 2 && !isRetry) return undefined;

  // A number that is set replaces all movements so far, so each sibling must have them.
  const setsCount = fields.some(({ field }) => hasMovementsOf(covering(first.siblings), field));
  const { read, dispute } = await storeSides(ports, name, first, setsCount);
  const state = dispute && (await disputedFieldsIn(ports, name, dispute));
  const put = ({ text, ...write }: Put): Promise<WriteResult> =>
    withFallback({ ...options, ...name, ...write, value: Buffer.from(text) }, async (command) =>
      toWriteResult(await execute(engine, { kind: 'put', ...command }, 'written')),
    );
  const attempt = { patch, retryId, patchId, shown, put, self, nowMs: engine.clock.wallMs() };
  if (isRetry) return repeat(attempt, read, state);
  if (dispute !== undefined && state !== undefined)
    return amend(attempt, dispute, state, counts, await readPeriods(engine, bucket));
  // A write with such a context would decide the conflict.
  if (read.siblings.filter(({ dot }) => covers(seenBy(patch), dotOf(dot))).length > 1)
    throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  return undefined;
}

/** Repeats a stored write, to wait for its quorum. Applying the patch again could undo a later write. */
async function repeat(
  { patch, patchId, shown, put }: Attempt,
  { siblings }: ReadOutcome,
  state: DisputedFields | undefined,
): Promise<PatchResult> {
  const [sole] = shown.siblings.length === 1 ? shown.siblings : [];
  const own = siblings.find((one) => isAmendmentOf(one, patchId));
  const write = own
    ? await put({ text: textOf(own), contentType: own.contentType, past: own.past, writeId: own.writeId })
    : {
        context: sole ? shown.context : '',
        acks: 0,
        needed: 0,
        copies: [],
        siblings: siblings.length,
        hereOnly: false,
      };
  return {
    applied: patch.fields.map(({ field }) => field),
    text: state?.merged ?? sole?.value ?? null,
    context: write.context,
    write,
    ...(state && { disputed: state.disputed }),
  };
}

async function amend(
  attempt: Attempt,
  dispute: Dispute,
  { disputed, merged }: DisputedFields,
  counts: readonly string[],
  periods: readonly Period[],
): Promise<PatchResult | undefined> {
  const { fields, seen } = attempt.patch;
  const [now, before] = [merged, textOf(dispute.base)].map((text) => parseRecord(text)?.fields);
  const reversed = reversedUnseen(merged, attempt.patch, periods);
  const holds = (patch: FieldPatch): boolean => !reversed.includes(patch.field) && meetsCondition(patch, now);
  const isChange = ({ field, to }: FieldPatch): boolean => (now?.get(field) ?? null) !== to;
  const rivals = seen === undefined ? [] : fields.filter((one) => !holds(one) && isChange(one));
  const refused = [
    ...[...fields.map(({ field }) => field), ...counts].filter((field) => disputed.includes(field)),
    // Only the window sends `seen`. A program may write any field that is not disputed.
    ...(seen === undefined ? [] : periods)
      .filter(({ start, end }) => disputed.includes(start) !== disputed.includes(end))
      .filter((period) => reversesSomeSides(dispute, fields.filter(holds), period))
      .flatMap(({ start, end }) => [start, end]),
    // A sibling with the value of the base would look like no change.
    ...rivals.filter(({ field, to }) => isSameJson(before?.get(field), to ?? undefined)).map(({ field }) => field),
  ];
  if (refused.length > 0) {
    // The user has not seen the conflict, so the edit joins it.
    if (seen !== undefined && counts.length === 0 && sidesSeen(dispute, seenBy(attempt.patch)) < 2) return undefined;
    throw fieldsDisputed([...new Set(refused)]);
  }

  const changes = fields.filter((one) => holds(one) && (isChange(one) || !isConditional(fields)));
  const writes = amendmentsOf(dispute, changes, attempt);
  if (rivals.length > 0)
    writes.push({
      text: withChanges(textOf(dispute.base), rivals),
      contentType: dispute.base.contentType,
      past: union(covering([dispute.base]), dispute.countMarks),
      writeId: randomUUID(),
    });
  let write: WriteResult | undefined;
  for (const one of writes) write = await attempt.put(one);
  return {
    applied: (seen === undefined ? fields.filter(holds) : fields).map(({ field }) => field),
    text: withChanges(merged, [...changes, ...rivals]),
    context: write?.context ?? attempt.shown.context,
    disputed: [...disputed, ...rivals.map(({ field }) => field)],
    ...(write && { write }),
  };
}

function seenBy({ bucket, key, seen }: Patch): CausalContext {
  return contextOfToken(bucket, key, seen?.context ?? '');
}

function amendmentsOf(
  { sides, stored, base }: Dispute,
  changes: readonly FieldPatch[],
  { retryId, patchId, self, nowMs }: Attempt,
): Put[] {
  if (changes.length === 0) return [];
  const fields = changes.map(({ field }) => field);
  const marks = union(
    amendmentMarks(fields, covering(stored.siblings), { self, nowMs }),
    retryId === undefined ? EMPTY_CONTEXT : patchMark(retryId, contextOf(stored), self),
  );
  const before = parseRecord(textOf(base))?.fields;
  const hasChanged = (text: string): boolean =>
    fields.some((field) => !isSameJson(parseRecord(text)?.fields.get(field), before?.get(field)));
  const byDot = groupBy(stored.siblings, ({ dot }) => dot);
  // After an interruption, a sibling's own change of the field would look like a rival of the amendment.
  return oldestFirst(sides)
    .toSorted((a, b) => Number(hasChanged(b.text)) - Number(hasChanged(a.text)))
    .flatMap((side) => (byDot.get(side.head.dot) ?? []).map((one) => ({ one, side })))
    .map(({ one, side }) => {
      const hash = (patchId + hashOfParts(one.dot)).slice(0, HASH_CHARS);
      return {
        text: withChanges(textOf(one), changes),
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

/** Searches the versions for a first attempt that left no mark: one made by release 0.6, or before the conflict. */
async function hasUnmarkedAttempt(
  ports: MovePorts,
  name: KeyName,
  read: ReadOutcome,
  { retryId, patchId }: Pick<Attempt, 'retryId' | 'patchId'>,
): Promise<boolean> {
  const isAttempt = (version: ReadSibling): boolean => version.writeId === retryId || isAmendmentOf(version, patchId);
  if (read.siblings.some(isAttempt)) return true;
  const history = await unlessRefused(ports.keys.history({ ...name, isHere: true }));
  return history?.versions.some(isAttempt) === true;
}
