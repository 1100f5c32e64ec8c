/**
 * Patches the undisputed fields of a record in conflict. Every sibling gets the change, so it survives whichever
 * version is chosen. The first write is enough: its marks let reads and other members complete the rest.
 */
import { randomUUID } from 'node:crypto';
import { contextOfToken, covers, intersection, type ReadOutcome, type ReadSibling } from '../../../../p2p/index.ts';
import { type CausalContext, union, unionOf, withLastChange } from '../../../../p2p/index.ts';
import { createWriteId } from '../../../../p2p/write-id.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { openKeys } from '../../../base/engine/keys.ts';
import { withFallback } from '../../../base/engine/offline-fallback.ts';
import { execute, toWriteResult, unlessRefused } from '../../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../../base/engine/time-limit.ts';
import { hasMovementsOf } from '../../../base/formats/movements.ts';
import { covering, dotOf, HASH_CHARS, hashOfParts } from '../../../base/formats/versions.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { FieldPatch, KeyName, Params, PatchResult, ReadResult, WriteResult } from '../../../contract/index.ts';
import { withField } from '../../../shared/fields/record.ts';
import { isSameJson } from '../../../shared/merge/disputed-fields.ts';
import { t } from '../../../shared/messages/errors.ts';
import { readForWrite, readOptionsOf } from '../../../shared/reads.ts';
import { type MovePorts, movePortsOf } from '../../moves/ports.ts';
import { hasWrite } from '../conditions.ts';
import { parseRecord, patchWriteId } from '../patch.ts';
import { type Dispute, disputedFieldsIn, oldestFirst, storeSides, textOf } from './dispute.ts';
import { amendmentMarks, hasFieldMarks } from './field-marks.ts';
import { beyond } from './sides.ts';

type Patch = Omit<Params<'patch'>, 'add' | 'inConflict'>;
type Put = Pick<ReadSibling, 'contentType' | 'past' | 'writeId'> & { readonly text: string };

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
  const { bucket, key, fields, seen, writeId: given, ...options } = patch;
  const name = { bucket, key };
  const isConditional = fields.every(({ ifOneOf }) => ifOneOf !== undefined);
  const isAmended = shown.context !== '' && hasFieldMarks(contextOfToken(bucket, key, shown.context));
  const mayBeRetry = given !== undefined && !isConditional;
  if (shown.siblings.length < 2 && !(isAmended && mayBeRetry)) return undefined;

  const ports = movePortsOf(openKeys(withTimeLimit(engine, options)));
  const get = { kind: 'get', ...name, ...readOptionsOf(options) } as const;
  const first = await readForWrite(options, (choice) => execute(engine, { ...get, ...choice }, 'read'));
  // Conditions make it safe to apply a patch again.
  const patchId = hashOfParts(mayBeRetry ? patchWriteId(given, fields) : randomUUID()).slice(0, PATCH_CHARS);
  const isRetry =
    mayBeRetry &&
    (hasWrite({ ...name, writeId: patchWriteId(given, fields) }, first) ||
      (isAmended && (await hasAmendment(ports, name, first, patchId))));
  if (shown.siblings.length < 2 && !isRetry) return undefined;

  // A number that is set replaces all movements so far, so each sibling must have them.
  const setsCount = fields.some(({ field }) => hasMovementsOf(covering(first.siblings), field));
  const { read, dispute } = await storeSides(ports, name, first, setsCount);
  const state = dispute && (await disputedFieldsIn(ports, name, dispute));
  const put = ({ text, ...write }: Put): Promise<WriteResult> =>
    withFallback({ ...options, ...name, ...write, value: Buffer.from(text) }, async (command) =>
      toWriteResult(await execute(engine, { kind: 'put', ...command }, 'written')),
    );

  if (isRetry) {
    // Repeating a stored write waits for its quorum. Applying the patch again could undo a later write.
    const own = read.siblings.find((one) => isPartOf(one, patchId));
    const write = own
      ? await put({ text: textOf(own), contentType: own.contentType, past: own.past, writeId: own.writeId })
      : { context: '', acks: 0, needed: 0, copies: [], siblings: read.siblings.length, hereOnly: false };
    const [sole, other] = shown.siblings;
    const context = own === undefined && other === undefined ? shown.context : write.context;
    const text = state?.merged ?? (other === undefined ? sole?.value : undefined) ?? null;
    const applied = fields.map(({ field }) => field);
    return { applied, text, context, write: { ...write, context }, ...(state && { disputed: state.disputed }) };
  }

  const seenContext = seen && seen.context !== '' ? contextOfToken(bucket, key, seen.context) : undefined;
  if (dispute === undefined || state === undefined) {
    // A write with this context would decide the conflict.
    if (seenContext && read.siblings.filter(({ dot }) => covers(seenContext, dotOf(dot))).length > 1)
      throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
    return undefined;
  }

  const { disputed, merged } = state;
  const [now, before] = [merged, textOf(dispute.base)].map((text) => parseRecord(text)?.fields);
  const holds = ({ field, ifOneOf }: FieldPatch): boolean => ifOneOf?.includes(now?.get(field) ?? null) ?? true;
  const isChange = ({ field, to }: FieldPatch): boolean => (now?.get(field) ?? null) !== to;
  const rivals = seen === undefined ? [] : fields.filter((one) => !holds(one) && isChange(one));
  const refused = [
    ...[...fields.map(({ field }) => field), ...counts].filter((field) => disputed.includes(field)),
    // A sibling with the value of the base would look like no change.
    ...rivals.filter(({ field, to }) => isSameJson(before?.get(field), to ?? undefined)).map(({ field }) => field),
  ];
  if (refused.length > 0) {
    // The user has not seen the conflict, so the edit joins it.
    if (seen !== undefined && counts.length === 0 && sidesSeen(dispute, seenContext) < 2) return undefined;
    throw fieldsDisputed([...new Set(refused)]);
  }

  const changes = fields.filter((one) => holds(one) && (isChange(one) || !isConditional));
  const writes = amendmentsOf(dispute, changes, { patchId, self, nowMs: engine.clock.wallMs() });
  if (rivals.length > 0)
    writes.push({
      text: withChanges(textOf(dispute.base), rivals),
      contentType: dispute.base.contentType,
      past: union(covering([dispute.base]), dispute.countMarks),
      writeId: randomUUID(),
    });
  let write: WriteResult | undefined;
  for (const one of writes) write = await put(one);
  return {
    applied: (seen === undefined ? fields.filter(holds) : fields).map(({ field }) => field),
    text: withChanges(merged, [...changes, ...rivals]),
    context: write?.context ?? shown.context,
    disputed: [...disputed, ...rivals.map(({ field }) => field)],
    ...(write && { write }),
  };
}

function amendmentsOf(
  { sides, stored, base }: Dispute,
  changes: readonly FieldPatch[],
  { patchId, ...writer }: { readonly patchId: string; readonly self: string; readonly nowMs: number },
): Put[] {
  if (changes.length === 0) return [];
  const fields = changes.map(({ field }) => field);
  const marks = amendmentMarks(fields, covering(stored.siblings), writer);
  const before = parseRecord(textOf(base))?.fields;
  const hasChanged = (text: string): boolean =>
    fields.some((field) => !isSameJson(parseRecord(text)?.fields.get(field), before?.get(field)));
  // After an interruption, a sibling's own change of the field would look like a rival of the amendment.
  return oldestFirst(sides)
    .toSorted((a, b) => Number(hasChanged(b.text)) - Number(hasChanged(a.text)))
    .flatMap((side) => stored.siblings.filter(({ dot }) => dot === side.head.dot).map((one) => ({ one, side })))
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

function withChanges(text: string, changes: readonly FieldPatch[]): string {
  return changes.reduce((source, { field, to }) => withField(source, field, to ?? undefined), text);
}

/** The number of sides of which the context has any write. */
function sidesSeen({ sides, base }: Dispute, context: CausalContext | undefined): number {
  if (context === undefined) return 0;
  return sides.filter(({ siblings }) => beyond(intersection(covering(siblings), context), base).upper.size > 0).length;
}

function isPartOf({ writeId }: ReadSibling, patchId: string): boolean {
  return writeId.startsWith(createWriteId('amend', patchId)) || writeId.startsWith(createWriteId('apart', patchId));
}

async function hasAmendment(ports: MovePorts, name: KeyName, read: ReadOutcome, patchId: string): Promise<boolean> {
  if (read.siblings.some((one) => isPartOf(one, patchId))) return true;
  const history = await unlessRefused(ports.keys.history({ ...name, isHere: true }));
  return history?.versions.some((one) => isPartOf(one, patchId)) === true;
}
