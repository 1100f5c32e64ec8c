/**
 * Moves one key in three writes: the log entry, the copy at the new key, and the deletion at the old key. Each can be
 * repeated. A move that was interrupted is recognized by its arrival mark and finished.
 */
import { covers, dotName, EMPTY_CONTEXT, intersection, union, unionOf } from '../../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../../p2p/index.ts';
import { isByMember, writeKind } from '../../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../../base/engine/keys.ts';
import { aligned, type Counted, isSameRecord } from '../../../base/formats/aligning.ts';
import { ApiError } from '../../../contract/api-error.ts';
import type { KeyName } from '../../../contract/index.ts';
import { t } from '../../../shared/messages/errors.ts';
import { Acts, writesOf } from '../record/acts.ts';
import { counted, countedRecordMarks, requireOrigin } from '../record/counted.ts';
import { depthAfter } from '../record/fate.ts';
import { type Followed, followMoves, needsFollowing } from '../late/follow.ts';
import { followOnward, type Lineage, loadLineage } from '../record/lineage.ts';
import {
  contextOf,
  covering,
  DEPARTED,
  dotOf,
  hashOfParts,
  hasMark,
  isDeletion,
  isDeparture,
  isIn,
  isLive,
  lastChangeOf,
} from '../../../base/formats/versions.ts';
import {
  type Arrival,
  arrivalMark,
  arrivalsIn,
  byRank,
  carriedMark,
  departureMark,
  endedMark,
  FOLDER_MOVE_MARK_PREFIX,
  folderMarksIn,
  isBirth,
  isEnded,
  hasBackupImportMark,
  logOf,
  numberedMark,
  originsIn,
} from '../record/marks.ts';
import { latestIn } from '../late/merge-base.ts';
import { addMove, type Move, NO_JOB, readMoves } from '../record/move-log.ts';
import { type MovingKeys, stillArriving } from '../moving-keys.ts';
import { companionId, companionsOf, isOwnRecord, lineageSeenBy, originsOf, stayOf } from '../record/origin.ts';
import { markedSourcesOf } from '../record/rewrites.ts';
import { unusedKey } from './unused-key.ts';
import type { Step } from './steps.ts';
import { type Proof, whyUnproven } from '../proofs/proof.ts';
import { type KeyRead, replaceVersions } from '../proofs/replace.ts';

export interface MoveOptions {
  /** The id of the enclosing folder move. A concurrent deletion beats such a move, and it asks no title question. */
  readonly folder?: string;
  /** Further marks for the copy. */
  readonly marks?: CausalContext;
  /** Derives further marks from the source's context. */
  readonly inherit?: (source: CausalContext) => CausalContext;
}

/** The siblings that move. */
type Source = Pick<ReadOutcome, 'siblings' | 'withHidden' | 'context' | 'base' | 'isBaseOld' | 'away'>;

/** @throws ApiError `NOT_FOUND`, `KEY_EXISTS`, `HAS_SIBLINGS`, or the error of a read or write. */
export async function moveKey(keys: MovingKeys, from: KeyName, to: KeyName, options: MoveOptions = {}): Promise<void> {
  await moveSiblings(keys, from, to, await readEnds(keys, from, to, options.folder !== undefined), options);
}

async function moveSiblings(
  keys: MovingKeys,
  from: KeyName,
  to: KeyName,
  [source, target]: readonly [Source, ReadOutcome],
  { folder, marks = EMPTY_CONTEXT, inherit, above }: MoveOptions & { readonly above?: Arrival },
): Promise<void> {
  const begun = await unfinished(keys, from, source, target);
  if (begun !== undefined) return finish(keys, begun, source, target);
  await requireMovable(keys, from, to, [source, target], folder);
  // A move that a restore repeats names no member, so that every device makes the same one.
  const outranks = folder === undefined && mergesAutomatically(keys, from.bucket) && keys.self !== undefined;
  const context = covering(source.siblings);
  const log = logOf(from);
  const id = hashOfParts(
    log,
    logOf(to),
    ...source.siblings.map(({ dot }) => dot),
    ...(folder === undefined ? [] : [FOLDER_MOVE_MARK_PREFIX]),
    // Own moves get distinct ids: their depth differs, and a deletion may have seen only one of two equal moves.
    ...(outranks ? ['move', keys.self] : []),
  );
  const depth = depthAfter([...arrivalsIn(context), ...(above ? [above] : [])], outranks ? 'move' : 'forward');
  const shared = { from, to, at: keys.clock.wallMs(), ...(keys.self && { by: keys.self }) };
  const moves = new Map<Move, Source>();
  for (const record of await splitByRecord(keys, from, to, source)) {
    const own = record === source ? id : companionId(id, record.siblings);
    const forward = folder !== undefined && { folder, ...(await describeLastChange(keys, from, record)) };
    const move = { id: own, arrival: { log, id: own, depth }, ...shared, ...describeVersions(record), ...forward };
    await addMove(keys, move);
    moves.set(move, record);
  }
  // Another device has made the same move, and its log entry had not arrived. A second copy would outlive later moves.
  const repeated = moves.keys().find(({ arrival }) => hasMark(contextOf(target), arrivalMark(arrival)));
  if (repeated !== undefined) return finish(keys, repeated, source, target);
  const all = inherit && (folder !== undefined || outranks) ? union(marks, inherit(context)) : marks;
  const copied = new Map<Move, CausalContext>();
  for (const [move, record] of moves) copied.set(move, await arrive(keys, move, [record, target], all));
  await depart(keys, { name: from, siblings: source.siblings }, copied, source.context);
  if (keys.bucketSettings(from.bucket).resolution === 'lww')
    for (const move of moves.keys()) await copyOverwritten(keys, move, source);
}

/** Records that were created apart at one key each get a move, or they would share a stay at the new key. */
async function splitByRecord(keys: MovingKeys, name: KeyName, to: KeyName, read: Source): Promise<readonly Source[]> {
  const values = read.siblings.filter(isLive);
  if (values.length < 2 || ![name, to].every(({ bucket }) => mergesAutomatically(keys, bucket))) return [read];
  const lineage = await loadLineage(keys, name, read);
  const records = await Promise.all(values.map((one) => counted(keys, name, one)));
  const sources: Source[] = [];
  for (const record of records) {
    if (sources.some(({ siblings }) => siblings.includes(record.version))) continue;
    const source = await isolateRecord(keys, { name, read, lineage, records }, record);
    if (source === undefined || lineage.arrivalsOf(record.version.past).length === 0) return [read];
    sources.push(source);
  }
  return sources;
}

function describeVersions({ siblings }: Source): Pick<Move, 'context' | 'versions' | 'parts'> {
  const live = siblings.filter(isLive);
  const parts = live.length > 1 && { parts: live.map((version) => covering([version])) };
  return { context: covering(siblings), versions: live.map(({ dot }) => dot), ...parts };
}

async function describeLastChange(
  keys: MovingKeys,
  name: KeyName,
  { siblings }: Source,
): Promise<Pick<Move, 'lastChange' | 'lastEdit'>> {
  const [version, ...others] = siblings.filter(isLive);
  if (version === undefined || others.length > 0 || !mergesAutomatically(keys, name.bucket)) return {};
  const lastChange = lastChangeOf(version);
  const [source, ...further] = markedSourcesOf(version);
  const marked = { lastChange, ...(source && further.length === 0 && { lastEdit: dotName(source) }) };
  if (writeKind(version) !== 'relink' || hasBackupImportMark(version.past)) return marked;
  const edit = (await keys.history(name)).versions.find(
    (one) =>
      isLive(one) && !isByMember(one) && covers(version.past, dotOf(one.dot)) && lastChangeOf(one) === lastChange,
  );
  return { ...marked, ...(edit && { lastEdit: edit.dot }) };
}

async function requireMovable(
  keys: MovingKeys,
  from: KeyName,
  to: KeyName,
  [source, target]: readonly [Source, ReadOutcome],
  folder: string | undefined,
): Promise<void> {
  const live = source.siblings.filter(isLive);
  if (source.context === '' && source.away !== undefined)
    throw new ApiError('QUORUM_UNREACHABLE', t.phrase('moveSourceOffline'));
  if (live.length === 0) throw new ApiError('NOT_FOUND', t.phrase('moveSourceMissing'));
  if (target.siblings.some(isLive)) throw new ApiError('KEY_EXISTS', t.phrase('moveTargetTaken'));
  if (live.length > 1 && keys.bucketSettings(to.bucket).resolution === 'lww')
    throw new ApiError('HAS_SIBLINGS', t.phrase('moveWouldDropSiblings'));
  for (const version of live) await requireOrigin(keys, from, await counted(keys, from, version));
  if (
    folder !== undefined &&
    ((await awaitsJoin(keys, from, live, from, source)) || (await awaitsJoin(keys, from, live, to, target)))
  )
    throw stillArriving();
}

/** Whether `name` has the deletion of a rival copy of these values. A forward over it would hide it from their join. */
async function awaitsJoin(
  keys: MovingKeys,
  from: KeyName,
  live: readonly ReadSibling[],
  name: KeyName,
  { siblings }: Source,
): Promise<boolean> {
  for (const deletion of mergesAutomatically(keys, name.bucket) ? siblings.filter(isDeletion) : [])
    for (const value of live) {
      const arrival = (await lineageSeenBy(keys, name, deletion.past)).lastArrivalOf(deletion.past);
      if (arrival === undefined || hasMark(value.past, arrivalMark(arrival))) continue;
      if (!isSameRecord(await counted(keys, from, value), await counted(keys, name, deletion))) continue;
      const sides = [writesOf(from, value), writesOf(name, deletion)] as const;
      if ((await Acts.read(keys, sides))?.mayBeRivals(...sides) !== false) return true;
    }
  return false;
}

/** Like `followMoves`. If a record was moved or undeleted onto another one, one of them then gets a numbered key. */
export async function followAndSeparate(keys: MovingKeys, name: KeyName, read: ReadOutcome): Promise<Followed> {
  let followed = await followMoves(keys, name, read);
  if (followed.state === 'waiting' && (await breakCycle(keys, name, followed.read)))
    followed = await followMoves(keys, name, await keys.read(name));
  for (let left = read.siblings.length; left > 0 && followed.state === 'several-notes'; left -= 1) {
    if (!(await separateOne(keys, name, followed.read))) break;
    followed = await followMoves(keys, name, await keys.read(name));
  }
  return followed;
}

/**
 * Members that know different moves can join two copies in opposite directions, so that each key points to the other.
 * The copy with the highest rank is then moved onto its own key. That move outranks the join, and the rest follows it.
 * @returns False if the key's versions are in no such cycle.
 */
async function breakCycle(keys: MovingKeys, name: KeyName, read: ReadOutcome): Promise<boolean> {
  const lineage = await loadLineage(keys, name, read);
  const [first] = read.siblings.filter(isLive).flatMap((one) => lineage.departureOf(one) ?? []);
  const cycle = first && (await followOnward(keys, first));
  if (cycle === undefined || 'name' in cycle) return false;
  for (const { move, read: there, lineage: theirs } of cycle.toSorted((a, b) => byRank(a.arrival, b.arrival))) {
    const siblings = there.siblings.filter((one) => isLive(one) && theirs.hasTaken(move, one.past));
    if (siblings.length === 0) continue;
    const source = { siblings, withHidden: covering(siblings), context: '', base: undefined };
    const options = { folder: NO_JOB, marks: folderMarksIn(covering(siblings)), above: move.arrival };
    await moveSiblings(keys, move.from, move.from, [source, unseen(there)], options);
    return true;
  }
  return false;
}

/** A target of which the copies have seen nothing, so that they replace nothing there. */
function unseen(target: ReadOutcome): ReadOutcome {
  return { ...target, siblings: [], context: '', withHidden: EMPTY_CONTEXT };
}

/**
 * Moves one record to a numbered key, usually the one whose move has the lowest rank. A record that has yet to follow
 * its folder goes first, because the record that stays inherits the folder marks of both.
 * @returns False if all siblings stay.
 */
async function separateOne(keys: MovingKeys, name: KeyName, read: ReadOutcome): Promise<boolean> {
  const lineage = await loadLineage(keys, name, read);
  const values = read.siblings.filter((one) => isLive(one) && isOwnRecord(lineage, one.past));
  const records = await Promise.all(values.map((one) => counted(keys, name, one)));
  const waitsForPerson = (arrival: Arrival): boolean =>
    hasRejoined(lineage, arrival) || companionsOf(arrival, arrivalsIn(contextOf(read))).length > 0;
  const stays = records.map((record) => {
    const { past } = record.version;
    const [arrival] = lineage.arrivalsOf(past);
    const hasCome =
      arrival === undefined ||
      (isBirth(arrival) ? isReturn(name, arrival, past) : !waitsForPerson(arrival)) ||
      values.some((one) => isEnded(one.past, arrival));
    // A record without an arrival must be the one to leave: another's departure would change the name of its stay.
    return { arrival, record, hasCome, order: arrival ? folderMarksIn(past).upper.size : -1 };
  });
  if (!stays.some(({ hasCome }) => hasCome)) return false;
  stays.sort(
    (a, b) =>
      a.order - b.order ||
      Number(b.hasCome) - Number(a.hasCome) ||
      (a.arrival && b.arrival ? byRank(b.arrival, a.arrival) : 0),
  );
  for (const { record } of stays)
    if ((await moveApart(keys, { name, read, lineage, records }, record, name)) !== undefined) return true;
  return false;
}

/** Whether `rejoinRecord` made this arrival. Its record then waits for a person, as it did before it was separated. */
function hasRejoined(lineage: Lineage, { log, depth }: Arrival): boolean {
  return lineage.moves.some(
    ({ to, folder, arrival }) => folder === NO_JOB && logOf(to) === log && depthAfter([arrival], 'forward') === depth,
  );
}

/** Reverts the moves with which `separateRecord` took these versions away. Yields the result of each. */
export async function* rejoinRecords(
  keys: MovingKeys,
  name: KeyName,
  dots: readonly string[],
): AsyncGenerator<boolean> {
  for (const move of await readMoves(keys, logOf(name)))
    if (move.folder === NO_JOB && move.versions.some((dot) => dots.includes(dot)))
      yield await keys.inTurn([name, move.to], () => rejoinRecord(keys, move));
}

/**
 * Reverts a move of `separateRecord`: the record returns with its later edits, as a sibling of the values at its old
 * key. It can be repeated.
 * @returns False if the record has been renamed or deleted since, or its old key has no value.
 */
async function rejoinRecord(keys: MovingKeys, { from, to, arrival }: Move): Promise<boolean> {
  const source = await readFollowed(keys, to);
  const lineage = await loadLineage(keys, to, source);
  const onward = lineage.moves.find(({ context }) => lineage.hasArrival(context, arrival));
  if (onward !== undefined) return logOf(onward.to) === logOf(from);
  const isWhole = source.siblings.every((one) => isLive(one) && lineage.hasArrival(one.past, arrival));
  const target = await keys.read(from);
  if (!isWhole || source.siblings.length === 0 || !target.siblings.some(isLive)) return false;
  const marks = folderMarksIn(covering(source.siblings));
  await moveSiblings(keys, to, from, [source, unseen(target)], { folder: NO_JOB, marks });
  return true;
}

/**
 * Moves the record of `version` to `wanted`, or to a numbered key beside it, if all its siblings are `movable`.
 * @returns `undefined` if the record is not known to differ from the key's other values.
 */
export async function separateRecord(
  keys: MovingKeys,
  name: KeyName,
  read: ReadOutcome,
  { version, wanted, movable }: { version: ReadSibling; wanted: KeyName; movable: readonly ReadSibling[] },
): Promise<Separated | undefined> {
  if (!mergesAutomatically(keys, name.bucket)) return undefined;
  const lineage = await loadLineage(keys, name, read);
  if (!lineage.isComplete) return undefined;
  const values = read.siblings.filter(isLive);
  // A departure would change the stay name of any record here that has no arrival.
  if (values.some(({ past }) => lineage.arrivalsOf(past).length === 0)) return undefined;
  const siblings = read.siblings.filter((one) => !isDeparture(one) && lineage.isSameNote(one.past, version.past));
  if (!siblings.every((one) => movable.includes(one))) return undefined;
  const departure = lineage.departureOf(version);
  // A late edit will be carried to its record anyway, so no move is needed.
  if (departure !== undefined) return { to: departure.to, siblings };
  const records = await Promise.all(values.map((one) => counted(keys, name, one)));
  return moveApart(keys, { name, read, lineage, records }, await counted(keys, name, version), wanted);
}

interface SharedKey {
  readonly name: KeyName;
  readonly read: Source;
  readonly lineage: Lineage;
  readonly records: readonly Counted[];
}

export interface Separated {
  readonly to: KeyName;
  readonly siblings: readonly ReadSibling[];
}

/** The siblings of one record. `undefined` if they are related to the other values. */
async function isolateRecord(
  keys: MovingKeys,
  { name, read, lineage, records }: SharedKey,
  { origins, version: { past: own } }: Counted,
): Promise<Source | undefined> {
  const [arrival] = lineage.arrivalsOf(own);
  const siblings = read.siblings.filter(({ past }) =>
    arrival ? lineage.hasArrival(past, arrival) : past === own || lineage.isSameNote(past, own),
  );
  const context = covering(siblings);
  const others = records.filter(({ version }) => !siblings.includes(version));
  const isRelated = (other: Counted): boolean =>
    isSameRecord(other, { origins }) || lineage.isSameNote(other.version.past, context);
  if (origins.length === 0 || others.length === 0 || others.some(isRelated)) return undefined;
  const shared = siblings.reduce((all, { past }) => intersection(all, past), context);
  const base = latestIn(shared, (await keys.history(name)).versions);
  return { siblings, withHidden: contextOf(read), context: '', base };
}

/** The move's id does not include the device, so devices that separate the same versions make the same writes. */
async function moveApart(keys: MovingKeys, at: SharedKey, record: Counted, wanted: KeyName) {
  const { name, lineage } = at;
  const source = await isolateRecord(keys, at, record);
  if (source === undefined) return undefined;
  const [arrival] = lineage.arrivalsOf(record.version.past);
  const isBegun = (there: CausalContext): boolean =>
    arrivalsIn(there).some(
      (one) =>
        one.log === logOf(name) &&
        one.depth > (arrival?.depth ?? 0) &&
        isSameRecord(record, { origins: originsIn(there, stayOf(one)) }),
    );
  const isFormerKey = (there: readonly ReadSibling[], key: KeyName): boolean =>
    arrival?.log === logOf(key) && hasRejoined(lineage, arrival) && there.every(isDeparture);
  const to = await unusedKey(
    keys,
    wanted,
    (there, key) => there.length === 0 || isFormerKey(there, key) || isBegun(covering(there)),
  );
  const marks = union(folderMarksIn(covering(source.siblings)), numberedMark());
  await moveSiblings(keys, name, to, [source, await keys.read(to)], { folder: NO_JOB, marks });
  return { to, siblings: source.siblings };
}

/** Whether a birth restores an earlier record. False for imports, so that a backup's siblings stay siblings. */
function isReturn(name: KeyName, birth: Arrival, past: CausalContext): boolean {
  const origins = originsOf(name, past, [stayOf(birth)]);
  return (
    !hasBackupImportMark(past) && !originsOf(name, EMPTY_CONTEXT, [stayOf(birth)]).some((own) => origins.includes(own))
  );
}

/** In a last-writer-wins bucket, the move's deletion can overwrite a concurrent write. Copies that to the new key. */
async function copyOverwritten(keys: MovingKeys, move: Move, { siblings: moved }: Source): Promise<void> {
  const movedAt = moved.find(isLive)?.writtenAt ?? 0;
  const [last] = (await keys.history(move.from)).versions;
  if (last === undefined || covers(move.context, dotOf(last.dot)) || last.writtenAt < movedAt) return;
  const { siblings } = await keys.read(move.to);
  const past = union(covering(siblings.filter(({ origin }) => origin === 'moved')), arrivalMark(move.arrival));
  // The overwritten write had replaced the moved version, whatever its context. An edit of the copy is later, and stays.
  const by = [{ name: move.from, context: move.context }];
  const proof = { kind: 'deleted', by, evidence: { sites: [], moves: [move], isPartial: false } } as const;
  const step = { id: [move.id, last.dot], past, isCopy: true };
  await replaceVersions(keys, { name: move.to, siblings }, last, step, proof).catch(whyUnproven);
}

/** Finishes a move that has reached its new key, on behalf of a member that may have given up. */
export async function finishIfArrived(keys: MovingKeys, move: Move): Promise<void> {
  const [source, target] = await Promise.all([keys.read(move.from), keys.read(move.to)]);
  const hasBegun = hasMark(contextOf(target), arrivalMark(move.arrival)) && canFinish(keys, source, move);
  if (hasBegun) await finish(keys, move, source, target);
}

/**
 * Whether the old key still covers a moved version. Its context is reset once its tombstone is collected. In a
 * last-writer-wins bucket, the departure would also replace a later edit, so the record then stays at both keys.
 */
function canFinish(keys: Keys, source: Source, { from, versions, context }: Move): boolean {
  const isEdited = source.siblings.some((one) => isLive(one) && !isIn(context, one));
  if (isEdited && keys.bucketSettings(from.bucket).resolution === 'lww') return false;
  return versions.some((dot) => covers(contextOf(source), dotOf(dot)));
}

/** Whether the record at `to` came from `from`. Jobs check this when they are resumed or undone. */
export async function hasArrivedFrom(keys: MovingKeys, from: KeyName, to: KeyName): Promise<boolean> {
  const read = await keys.read(to);
  const lineage = await loadLineage(keys, to, read);
  return lineage.arrivalsOf(covering(read.siblings.filter(isLive))).some(({ log }) => log === logOf(from));
}

async function readEnds(
  keys: MovingKeys,
  from: KeyName,
  to: KeyName,
  withFolder: boolean,
): Promise<readonly [ReadOutcome, ReadOutcome]> {
  const [source, target] = await Promise.all([readFollowed(keys, from), keys.read(to)]);
  if (!withFolder || !needsFollowing(target)) return [source, target];
  // Resolve the new key first: the copy would replace a late deletion there, which may be of this same record.
  const followed = await readFollowed(keys, to);
  return [await readFollowed(keys, from), followed];
}

/**
 * Reads a key after carrying its late edits away, since they belong to a record that left earlier, not to this move.
 * The result has a base only if its siblings are one record.
 */
async function readFollowed(keys: MovingKeys, name: KeyName): Promise<ReadOutcome> {
  const first = await keys.read(name);
  // `storeSides` may read the key again, and a teammate's move may have arrived meanwhile.
  const read = needsFollowing(first) ? first : ((await keys.storeSides?.(keys, name, first)) ?? first);
  if (!needsFollowing(read)) return read;
  if (!mergesAutomatically(keys, name.bucket)) return { ...read, base: undefined };
  const followed = await followAndSeparate(keys, name, read);
  if (followed.state === 'waiting') throw stillArriving();
  return followed.state === 'one-note' ? followed.read : { ...followed.read, base: undefined };
}

/** Finds an interrupted move: its copy is at the new key, but the old key has no departure mark. */
async function unfinished(
  keys: MovingKeys,
  from: KeyName,
  source: Source,
  target: ReadOutcome,
): Promise<Move | undefined> {
  const here = contextOf(source);
  const open = arrivalsIn(contextOf(target)).filter(
    (arrival) => arrival.log === logOf(from) && !hasMark(here, departureMark(arrival)),
  );
  if (open.length === 0) return undefined;
  const moves = (await readMoves(keys, logOf(from))).filter((move) => open.some(({ id }) => id === move.id));
  if (moves.length === 0 && target.siblings.some(isLive)) throw stillArriving();
  return moves.find((move) => canFinish(keys, source, move));
}

async function finish(keys: MovingKeys, begun: Move, source: Source, target: ReadOutcome): Promise<void> {
  const companions = companionsOf(begun, await readMoves(keys, logOf(begun.from)));
  const there = contextOf(target);
  const found = [begun, ...companions.filter(({ arrival }) => hasMark(there, arrivalMark(arrival)))];
  const arrived = new Map(found.map((move) => [move, there]));
  for (const move of [begun, ...companions].filter((one) => one.versions.length > 1 || !arrived.has(one))) {
    const { versions } = await keys.history(move.from);
    const moved = [...source.siblings, ...versions].filter(({ dot }) => move.versions.includes(dot));
    const marks = [there];
    for (const version of moved.filter((one) => !hasMark(there, carriedMark(move, one))))
      marks.push((await copy(keys, move, version, { target, past: EMPTY_CONTEXT })).marks);
    if (moved.length > 0) arrived.set(move, unionOf(marks));
  }
  await depart(keys, { name: begun.from, siblings: source.siblings }, arrived, '');
}

/**
 * Writes the copies. Siblings are written over a copy of their common ancestor, so that they keep their merge base.
 * @returns The marks of the copies.
 */
async function arrive(
  keys: MovingKeys,
  move: Move,
  [{ siblings, base, isBaseOld }, target]: readonly [Source, ReadOutcome],
  marks: CausalContext,
): Promise<CausalContext> {
  const versions = siblings.filter(isLive);
  const hasBase = versions.length > 1 && base?.value !== undefined && isBaseOld !== true;
  const there = contextOf(target);
  const deleted = (await loadLineage(keys, move.to, target)).arrivalsOf(there);
  const ended = unionOf(deleted.filter(({ id }) => id !== move.id).map((one) => endedMark(there, one)));
  // Reads add a sibling deletion's movements to the value. The deletion does not move, so the copy must include them.
  const beside = mergesAutomatically(keys, move.from.bucket) ? siblings : [];
  const over = { target, context: target.context, past: union(ended, marks), beside };
  const parent = hasBase ? { ...over, context: (await copy(keys, move, base, over)).token } : over;
  const written: CausalContext[] = [];
  for (const version of versions) written.push((await copy(keys, move, version, parent)).marks);
  return unionOf(written);
}

interface CopyOptions extends Pick<Step, 'context' | 'past'> {
  readonly target: ReadOutcome;
  readonly beside?: readonly ReadSibling[];
}

async function copy(
  keys: MovingKeys,
  move: Move,
  version: ReadSibling,
  { target, context = '', past: over, beside = [] }: CopyOptions,
): Promise<{ readonly token: string; readonly marks: CausalContext }> {
  const others = await Promise.all(beside.filter((one) => !isLive(one)).map((one) => counted(keys, move.from, one)));
  const record = aligned(await counted(keys, move.from, version, beside), others);
  await requireOrigin(keys, move.from, record);
  const arrival = unionOf([over, arrivalMark(move.arrival), countedRecordMarks(stayOf(move), record)]);
  const past = move.versions.length > 1 ? union(arrival, carriedMark(move, version)) : arrival;
  const step = { id: [move.id, version.dot], context, past, kind: 'move' } as const;
  const token = await replaceVersions(keys, { name: move.to, siblings: target.siblings }, record.version, step);
  return { token, marks: past };
}

/** @param copied The marks that each move's copies have at the new key. */
async function depart(keys: MovingKeys, from: KeyRead, copied: ReadonlyMap<Move, CausalContext>, context: string) {
  const moves = [...copied.keys()];
  const past = unionOf(moves.flatMap((move) => [move.context, departureMark(move)]));
  const proofOf = (version: ReadSibling): Proof | undefined => {
    const move =
      moves.find((one) => one.versions.includes(version.dot)) ?? moves.find((one) => isIn(one.context, version));
    return move && { kind: 'copied', move, marks: copied.get(move) ?? EMPTY_CONTEXT };
  };
  await replaceVersions(keys, from, DEPARTED, { id: moves.map(({ id }) => id).toSorted(), context, past }, proofOf);
}
