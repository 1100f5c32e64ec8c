/** Reads a record's conflict as sides, and writes the sides that the siblings lag behind. */
import { createHash } from 'node:crypto';
import { asLastChanged, type CausalContext, EMPTY_CONTEXT, only, union, unionOf } from '../../../p2p/index.ts';
import { type ReadOutcome, type ReadSibling, withLastChange } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { alignerFor, isSameRecord } from '../../base/formats/aligning.ts';
import { utf8TextOf } from '../../base/formats/values.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import type { CountedRead } from '../../base/formats/entity-tags.ts';
import { contextOf, covering, dotOf, hashOfParts } from '../../base/formats/versions.ts';
import type { KeyName } from '../../contract/index.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';
import { reversedByMerge } from '../../shared/merge/periods.ts';
import { readPeriods } from '../columns/schemas.ts';
import { hasAmendments } from '../../base/formats/amendments.ts';
import { isOneRecord, counted, marksFor, marksToMerge } from '../moves/index.ts';
import { beyond, sharesMoreThanBase, type Side, type Sides, sidesOf } from './sides.ts';

/** One round of writes is enough unless amendments keep arriving. */
const ROUNDS_MAX = 4;

export interface Dispute extends Sides {
  /** The read as it is stored. */
  readonly stored: ReadOutcome;
  /** The siblings and their base, with all movements of counts. */
  readonly siblings: readonly ReadSibling[];
  readonly base: ReadSibling;
  /** The marks of those movements. */
  readonly countMarks: CausalContext;
}

/**
 * @returns `undefined` unless the siblings are one record with a base. `unclear` if that base cannot be used, or if
 * joining the amendments would put an end before its start.
 * @throws ApiError if the log of moves or the history cannot be read.
 */
export async function readDispute(
  keys: Keys,
  name: KeyName,
  stored: ReadOutcome,
): Promise<Dispute | 'unclear' | undefined> {
  if (stored.siblings.length < 2 || stored.base === undefined) return undefined;
  if (![stored.base, ...stored.siblings].every(isRecord)) return undefined;
  if (!(await isOneRecord(keys, name, stored))) return undefined;
  const records = await Promise.all(stored.siblings.map((one) => counted(keys, name, one)));
  const [first] = records;
  if (first === undefined || !records.every((one) => isSameRecord(one, first))) return undefined;
  const isAligned = mergesAutomatically(keys, name.bucket);
  const aligned = alignerFor(records);
  const align = async (version: ReadSibling): Promise<ReadSibling> =>
    isAligned ? aligned(await counted(keys, name, version)).version : version;
  const [base, siblings] = await Promise.all([align(stored.base), Promise.all(stored.siblings.map(align))]);
  const countMarks = isAligned ? await marksFor(keys, name, covering(siblings), aligned(first)) : EMPTY_CONTEXT;
  const found = { stored, siblings, base, countMarks };
  if (!hasAmendments(stored)) {
    const sides = siblings.map((head) => ({ head, siblings: [head], text: textOf(head), marks: EMPTY_CONTEXT }));
    return stored.isBaseOld === true ? 'unclear' : { ...found, sides, baseText: textOf(base) };
  }
  // `beyond` cannot tell the base from a concurrent ancestor that the same device has restored.
  if (stored.hasResolutions && siblings.some(({ origin }) => origin === 'apart')) return 'unclear';
  const history = sharesMoreThanBase(siblings, base) ? (await keys.history(name)).versions : [];
  const later = history.filter((one) => isRecord(one) && beyond(only(dotOf(one.dot)), base).upper.size > 0);
  const members = (keys.engine.members?.() ?? []).map(({ record }) => record.member);
  const sides = sidesOf({ siblings, base, earlier: await Promise.all(later.map(align)), members });
  if (sides === undefined) return 'unclear';
  const [periods, texts] = [await readPeriods(keys.engine, name.bucket), siblings.map(textOf)];
  const reversesPeriod = sides.sides.some(({ text }) => reversedByMerge(text, texts, periods).length > 0);
  return reversesPeriod ? 'unclear' : { ...found, ...sides };
}

export function oldestFirst(sides: readonly Side[]): readonly Side[] {
  return sides.toSorted((a, b) => asLastChanged(a.head).writtenAt - asLastChanged(b.head).writtenAt);
}

/**
 * The read as clients see it: a sibling for each side. Returns `undefined` if the siblings are no amended record.
 * @param shown The read with aligned counts.
 */
export async function withSides(
  keys: Keys,
  name: KeyName,
  stored: ReadOutcome,
  shown: ReadOutcome,
): Promise<CountedRead | undefined> {
  const dispute = hasAmendments(stored) ? await unlessRefused(readDispute(keys, name, stored)) : undefined;
  if (dispute === undefined) return undefined;
  if (!isShown(dispute)) return { ...shown, isBaseOld: true };
  const { rounds: _, isBaseOld: __, ...rest } = stored;
  const siblings = dispute.sides.map(({ head, text }) => ({ ...head, value: Buffer.from(text) }));
  const read = { ...rest, siblings, withHidden: contextOf(stored) };
  return siblings.length > 1
    ? { ...read, base: sharedBaseOf(dispute) }
    : { ...read, base: undefined, summed: stored.siblings.map(({ dot }) => dot) };
}

/**
 * The sides that reads show in place of the stored siblings, each with a context that covers all that it includes.
 * Returns `undefined` if reads show the siblings.
 */
export async function readSides(
  keys: Keys,
  name: KeyName,
  stored: ReadOutcome,
): Promise<readonly ReadSibling[] | undefined> {
  const dispute = hasAmendments(stored) ? await readDispute(keys, name, stored) : undefined;
  if (dispute === undefined || !isShown(dispute)) return undefined;
  return dispute.sides.map(({ head, siblings, text, marks }) => ({
    ...head,
    value: Buffer.from(text),
    past: unionOf([head.past, covering(siblings.filter((one) => one !== head)), marks, dispute.countMarks]),
  }));
}

/** A side without a sibling has no dot that a client could refer to. */
function isShown(dispute: Dispute | 'unclear'): dispute is Dispute {
  return dispute !== 'unclear' && dispute.sides.every(({ siblings }) => siblings.length > 0);
}

/** The base with the movements and amendments of all sides. */
export function sharedBaseOf({ base, baseText, countMarks }: Dispute): ReadSibling {
  return { ...base, value: Buffer.from(baseText), past: union(base.past, countMarks) };
}

/**
 * Writes each side that is not stored as one sibling. Any member may repeat this, also after an interruption.
 * @param withCounts Also writes the sides that lack only movements.
 * @returns The read after the writes, and its dispute.
 */
export async function storeSides(
  keys: Keys,
  name: KeyName,
  stored: ReadOutcome,
  withCounts: boolean,
): Promise<{ readonly read: ReadOutcome; readonly dispute: Dispute | undefined }> {
  let read = stored;
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const dispute = await readDispute(keys, name, read);
    if (typeof dispute !== 'object') break;
    const current = new Map((withCounts ? read.siblings : dispute.siblings).map((one) => [one.dot, textOf(one)]));
    const isStored = ({ siblings: [first, second], text }: Side): boolean =>
      first !== undefined && second === undefined && current.get(first.dot) === text;
    const lagging = dispute.sides.filter((side) => !isStored(side));
    if (lagging.length === 0) return { read, dispute };
    // A rival value gets its own sibling before the others give it up.
    for (const side of lagging.toSorted((a, b) => Number(b.hasRival === true) - Number(a.hasRival === true)))
      await writeSide(keys, name, dispute, side);
    read = await keys.read(name);
  }
  return { read, dispute: undefined };
}

async function writeSide(keys: Keys, name: KeyName, dispute: Dispute, side: Side): Promise<void> {
  const { head, siblings, text, marks } = side;
  const dots = dispute.siblings.map(({ dot }) => dot).toSorted();
  const hash = createHash('sha256').update(JSON.stringify([dots, head.dot, text]));
  const id =
    head.origin === 'apart' && siblings.length > 0
      ? createWriteId('apart', hashOfParts(hash.digest()))
      : createWriteId('merge', hash.digest('base64url'));
  const isOnly = dispute.sides.length === 1;
  const writeId = isOnly ? id : withLastChange(id, head);
  const replaced = dispute.stored.siblings.filter(({ dot }) => isOnly || siblings.some((one) => one.dot === dot));
  await keys.write({
    ...name,
    value: Buffer.from(text),
    contentType: head.contentType,
    // The siblings' contexts have gaps. As a base, a sole version with gaps would seem to lack its successors' ancestors.
    ...(isOnly && { context: dispute.stored.context }),
    past: unionOf([covering([dispute.base, ...siblings]), dispute.countMarks, marks, marksToMerge(replaced, writeId)]),
    writeId,
  });
}

function isRecord(version: ReadSibling): boolean {
  return isJsonType(version.contentType) && fieldsOfText(textOf(version)) !== undefined;
}

export function textOf(version: ReadSibling): string {
  return utf8TextOf(version) ?? '';
}

/**
 * Stores the sides of a key that is about to move. The marks of amendments stay behind, so the copies of the siblings
 * and of their base must include them all.
 */
export async function storeSidesForMove(keys: Keys, name: KeyName, stored: ReadOutcome): Promise<ReadOutcome> {
  if (!hasAmendments(stored)) return stored;
  const { read, dispute } = await storeSides(keys, name, stored, true);
  return dispute === undefined ? read : { ...read, base: sharedBaseOf(dispute), isBaseOld: false };
}
