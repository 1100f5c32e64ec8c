/**
 * Adds to the numbers of a record, so that concurrent additions all count, and a retry counts once:
 *
 *     reserve ranges on this device's lines ─► write the ledger entry ─► write the record with the ranges as marks
 *
 * The last step can be repeated by any member that has the entry.
 */
import {
  asLastChanged,
  contextOfToken,
  COUNTS_BUCKET,
  difference,
  EMPTY_CONTEXT,
  union,
  unionOf,
  withLastChange,
  withoutMarks,
} from '../../../p2p/index.ts';
import type { CausalContext, Command, ReadOutcome } from '../../../p2p/index.ts';
import { createWriteId, WRITE_ID_REUSED } from '../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { alignedRead, type Counted, isSameRecord } from '../../base/formats/aligning.ts';
import { utf8TextOf } from '../../base/formats/values.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import {
  type Decimal,
  decimalText,
  inverseOf,
  isBlankField,
  type Movements,
  movementsOf,
  parseDecimal,
  withMovements,
} from '../../base/formats/movements.ts';
import { covering, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { t } from '../../shared/messages/errors.ts';
import { isSameKey } from '../../shared/same-key.ts';
import {
  movedTo,
  counted,
  locateCountedRecord,
  countedRecordMarks,
  stayAt,
  type Followed,
  followMoves,
  stillArriving,
} from '../moves/index.ts';
import { type Attempt, attemptsIn, type Change, netMovements, writeEntry } from './ledger.ts';
import { type LinePorts, reserveMovement } from './lines.ts';
import { fieldsOfText } from '../../shared/fields/resolved-record.ts';

export interface CountPorts extends Keys, LinePorts {
  readonly self: string;
}

export interface Addition {
  readonly field: string;
  readonly amount: Decimal;
}

/** A write of a record, without quorum options. */
export type RecordPut = Required<
  Pick<Extract<Command, { readonly kind: 'put' }>, 'bucket' | 'key' | 'contentType' | 'past' | 'writeId'>
> & { readonly value: Buffer };

/** The version of a record that an addition builds on. */
interface Target extends Counted {
  readonly text: string;
  /** Covers the siblings that the write replaces. */
  readonly past: CausalContext;
  readonly stay: string;
  /** Other siblings remain, so the version keeps its author. */
  readonly isDisputed: boolean;
}

/**
 * Prepares an addition and returns the write that completes it. Calls for one key must not overlap.
 * @param first A read of the key.
 * @throws ApiError `NOT_FOUND`, `BAD_REQUEST`, `HAS_SIBLINGS`, or the error of a read or write.
 */
export async function prepareAddition(
  ports: CountPorts,
  name: KeyName,
  first: ReadOutcome,
  { additions, writeId }: { readonly additions: readonly Addition[]; readonly writeId: string },
): Promise<RecordPut> {
  const target = await findMovementTarget(ports, name, first);
  const wanted = additions.filter(({ amount }) => amount.units !== 0n);
  checkNumbers(target.text, additions);
  if (wanted.length === 0) return putOf(name, target, netOf([]));

  const key = entryKeyOf(target, writeId);
  const reading = ports.read({ bucket: COUNTS_BUCKET, key });
  // A joining device may reach no owner. If it misses an earlier attempt, `settleEntry` cancels the duplicate.
  const entry = await (mergesAutomatically(ports, name.bucket) ? unlessUnreachable(reading) : reading);
  const attempts = entry === undefined ? [] : attemptsIn(entry).attempts;
  const [earlier] = attempts;
  if (earlier !== undefined) {
    const asked = wanted.map(({ field, amount }) => ({ field, amount: decimalText(amount) }));
    if (summaryOf(earlier.changes) !== summaryOf(asked)) throw new ApiError('BAD_REQUEST', WRITE_ID_REUSED);
    return putOf(name, target, netOf(mergesAutomatically(ports, name.bucket) ? attempts : [earlier]));
  }
  const changes: Change[] = [];
  for (const addition of wanted) {
    const movement = await reserveMovement(ports, name, addition, target.movements);
    changes.push({ field: addition.field, amount: decimalText(addition.amount), ...movement });
  }
  const attempt = { name, stay: target.stay, changes, by: ports.self, at: ports.clock.wallMs() };
  await writeEntry(ports, key, [attempt], entry?.context ?? '');
  return putOf(name, target, netOf([attempt]));
}

/** Whether a version in `read` includes the addition with this write id. */
export async function hasAddition(ports: Keys, name: KeyName, read: ReadOutcome, writeId: string): Promise<boolean> {
  for (const version of read.siblings.filter(isLive)) {
    const record = await counted(ports, name, version);
    const { attempts } = attemptsIn(await ports.read({ bucket: COUNTS_BUCKET, key: entryKeyOf(record, writeId) }));
    if (attempts.some((one) => difference(netMovements([one]), record.movements).upper.size === 0)) return true;
  }
  return false;
}

function entryKeyOf({ origins }: Counted, writeId: string): string {
  return `${origins[0] ?? ''}/${hashOfParts(writeId)}`;
}

/** Resolves a conflict in the ledger: cancels the later attempts in the record, and then joins the entries. */
export async function settleEntry(ports: Keys, key: string, entry: ReadOutcome): Promise<Followed> {
  const { attempts, isWhole } = attemptsIn(entry);
  if (!isWhole) return { state: 'several-notes', read: entry };
  const [first] = attempts;
  // Where members do not add siblings up, each attempt is a sibling, and a user keeps one of them.
  if (first !== undefined && attempts.length > 1 && mergesAutomatically(ports, first.name.bucket)) {
    const [origin = ''] = key.split('/');
    const home = await locateCountedRecord(ports, first, origin);
    if (home === 'waiting') return { state: 'waiting', read: entry };
    if (home !== 'deleted') {
      const target = await findMovementTarget(ports, home.name, home.read, origin);
      const same = attempts.filter(({ changes }) => summaryOf(changes) === summaryOf(first.changes));
      if (difference(netMovements(same), target.movements).upper.size > 0)
        await ports.write(putOf(home.name, target, netOf(same)));
      for (const attempt of same.slice(1).filter(({ name }) => !isSameKey(name, home.name)))
        await cancelInTwin(ports, attempt, origin);
    }
  }
  await writeEntry(ports, key, attempts, entry.context);
  return { state: 'several-notes', read: entry };
}

/**
 * Records that were created apart at one key can share an origin. If one of them has moved away with the first attempt,
 * the other still has the later one.
 */
async function cancelInTwin(keys: Keys, attempt: Attempt, origin: string): Promise<void> {
  const { name, changes } = attempt;
  const { read } = await followMoves(keys, name, await keys.read(name));
  const records = await Promise.all(read.siblings.filter(isLive).map((one) => counted(keys, name, one)));
  const inverse = movementsOf(changes.map(inverseOf));
  const lacks = (movements: Movements, record: Counted): boolean =>
    difference(movements, record.movements).upper.size > 0;
  const isOpen = (one: Counted): boolean =>
    one.origins.includes(origin) && !lacks(movementsOf(changes), one) && lacks(inverse, one);
  if (!records.some(isOpen)) return;
  const target = await findMovementTarget(keys, name, read, origin);
  await keys.write(putOf(name, target, { ...netOf([attempt]), net: inverse }));
}

/**
 * Siblings that differ only in their movements are replaced together. In a real conflict the newest sibling gets the
 * movement, and readers see it in all of them. Taking turns would leave each context a gap for each change of the other.
 * @param origin Selects the record, if the key has several.
 */
async function findMovementTarget(ports: Keys, name: KeyName, first: ReadOutcome, origin?: string): Promise<Target> {
  const read = await settledRead(ports, name, first);
  const { siblings, sum } = await alignedRead(read, counted.bind(undefined, ports, name));
  const records = siblings.filter(
    ({ version, origins }) => isLive(version) && (origin === undefined || origins.includes(origin)),
  );
  const changedAt = ({ version }: Counted): number => asLastChanged(version).writtenAt;
  const record =
    sum ?? records.toSorted((a, b) => changedAt(b) - changedAt(a) || b.version.writtenAt - a.version.writtenAt)[0];
  const text = record && utf8TextOf(record.version);
  if (record === undefined || record.origins.length === 0 || text === undefined || fieldsOfText(text) === undefined)
    throw new ApiError('BAD_REQUEST', t.phrase('notARecord'));
  if (!records.every((other) => isSameRecord(record, other)))
    throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  // Following a move reads the key again, and another record may have taken it by then.
  const seen = read === first ? [record] : await Promise.all(first.siblings.map((one) => counted(ports, name, one)));
  if (!seen.some((one) => isLive(one.version) && isSameRecord(one, record))) throw stillArriving();
  // A gap below the replaced dot would later make this version look like an outdated merge base.
  const gapless = withoutMarks(contextOfToken(name.bucket, name.key, read.context));
  const past =
    sum === undefined
      ? covering([record.version])
      : union(covering(read.siblings), read.withHidden ? EMPTY_CONTEXT : gapless);
  const isDisputed = sum === undefined && records.length > 1;
  return { ...record, text, past, stay: await stayAt(ports, name, past), isDisputed };
}

/** Lets late edits follow their record first. @throws ApiError unless a record remains that can be added to. */
async function settledRead(ports: Keys, name: KeyName, first: ReadOutcome): Promise<ReadOutcome> {
  const isMerged = mergesAutomatically(ports, name.bucket);
  const { state, read } = isMerged ? await followMoves(ports, name, first) : { state: 'one-note', read: first };
  const live = read.siblings.filter(isLive);
  const to = await movedTo(ports, name, read);
  if (read.siblings.length === 0 && read.away !== undefined)
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('recordOffline'));
  if (live.length === 0 || to !== undefined)
    throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'), to && { movedTo: to });
  if (state === 'waiting') throw stillArriving();
  if (read.siblings.length > 1 && !isMerged) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeFirst'));
  return read;
}

interface Net {
  readonly net: Movements;
  /** The fields that the movements refer to. */
  readonly names: readonly string[];
}

function netOf(attempts: readonly Attempt[]): Net {
  return { net: netMovements(attempts), names: attempts.flatMap(({ changes }) => changes.map(({ field }) => field)) };
}

function putOf({ bucket, key }: KeyName, target: Target, { net, names }: Net): RecordPut {
  const { version, text, movements, past, stay, isDisputed } = target;
  const value = withMovements(text, difference(net, movements), names);
  const marks = countedRecordMarks(stay, { ...target, movements: union(movements, net) });
  // The client's write id would hide one of two attempts, and with it the marks that its number includes.
  const id = hashOfParts(value, JSON.stringify([[...past.upper], [...marks.upper], marks.except]));
  const writeId = createWriteId(version.origin === 'apart' ? 'apart' : isDisputed ? 'amend' : 'count', id);
  return {
    bucket,
    key,
    value: Buffer.from(value),
    contentType: version.contentType,
    past: unionOf([past, marks]),
    writeId: isDisputed ? withLastChange(writeId, version) : writeId,
  };
}

/** @throws ApiError `BAD_REQUEST` if a field is neither a number nor blank. */
function checkNumbers(text: string, additions: readonly Addition[]): void {
  const fields = fieldsOfText(text) ?? [];
  for (const { field } of additions) {
    const found = fields.find(({ name }) => name === field);
    if (!isBlankField(found) && parseDecimal(found?.written ?? '') === undefined)
      throw new ApiError('BAD_REQUEST', t.phrase('notACount', { field }));
  }
}

function summaryOf(changes: readonly Pick<Change, 'field' | 'amount'>[]): string {
  return JSON.stringify(changes.map(({ field, amount }) => JSON.stringify([field, amount])).toSorted());
}
