/**
 * Imports the line of one key. The engine compares it with that key alone; this module compares it with its records,
 * wherever they are now. For a version that the key has not seen:
 *
 *     the record has moved on with it, or has left the team    → superseded
 *     an earlier backup has left the record at an earlier key  → written, and that key is vacated
 *     the team has edited or moved that record since           → written over their common ancestor, as a late edit
 *     otherwise                                                → written over the copies of its ancestors
 */
import { contextOfToken, covers, foreignContext, isInternalBucket, union } from '../../../p2p/index.ts';
import type { ImportOutcome, KeyState, ReadSibling } from '../../../p2p/index.ts';
import { createWriteId, writeKind } from '../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import type { ImportedRecord, KeyName } from '../../contract/index.ts';
import { storeSidesForMove } from '../../data/disputes/dispute.ts';
import { contextOf, covering, DEPARTED, dotOf, hashOfParts, isDeparture, isLive } from '../../base/formats/versions.ts';
import {
  copyMark,
  hasAnyLeft,
  holdsUnmarkedCopy,
  type Located,
  NO_TRACE,
  loadHistoryTrail,
  moveKey,
  originalOf,
  resolveRecordOrigin,
  identityMarks,
  type BackedUp,
  type BackupRecords,
} from '../../data/moves/index.ts';
import { entryOf, type UndoJournal, type WriteEntry } from '../../data/undo/journal.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { KeyLine } from './backup-line.ts';
import { isSameHeldValue } from './overwrite.ts';

export interface KeyImportInit {
  /** Their writes are not journaled. */
  readonly ports: Keys;
  readonly records: BackupRecords;
  readonly journal: UndoJournal | undefined;
  /** Superseded versions replace their records after the line's import. */
  readonly restoresSuperseded: boolean;
  /** Runs the engine's import. */
  readonly execute: (line: KeyLine) => Promise<ImportOutcome>;
  /** Reads a key with concurrent presses of a count added up, so that an undo does not return them as a conflict. */
  readonly readCounted: (name: KeyName) => Promise<KeyState>;
  /** Whether records in the bucket may be given origins. */
  readonly hasOrigins: (bucket: string) => boolean;
  readonly onChange: (change: ImportedRecord) => void;
  /** Receives each record that has another key in the team than in the backup. */
  readonly onMoved: (from: KeyName, to: KeyName) => Promise<void>;
}

/** Queues a write to another key than the line's, until no line is in flight. */
export type Defer = (work: () => Promise<void>) => void;
type Found = Exclude<Located, { readonly state: 'unknown' }>;

/** A sibling for the engine, or the count of one that needs no import at its key. */
type Plan =
  | { readonly sibling: KeyLine['siblings'][number]; readonly entry?: () => Promise<WriteEntry> }
  | 'written'
  | 'superseded';

interface Line {
  readonly command: KeyLine;
  readonly now: KeyState;
  readonly defer: Defer;
}

const NO_STATE: KeyState = { siblings: [] };

/** @throws ApiError if the line is invalid, or a key cannot be read or written now. */
export async function importKey(init: KeyImportInit, command: KeyLine, defer: Defer): Promise<ImportOutcome> {
  const { ports, records, execute, journal } = init;
  const { bucket, key, context, dryRun } = command;
  // The engine says what is wrong with the token.
  if (contextOfToken(bucket, key, context).upper.size === 0) return execute(command);
  const planned = await execute({ ...command, dryRun: true });
  if (planned.written + planned.superseded === 0 || (isInternalBucket(bucket) && planned.written === 0)) return planned;
  const now = command.isNew === true ? NO_STATE : await unlessUnreachable(ports.read({ bucket, key }));
  // Only a backup can replace a damaged record that no other device has. It has no earlier value to return to.
  if (now === undefined) return execute(command);
  const plans: Plan[] = [];
  for (const sibling of command.siblings) {
    const version = await records.identify(command, sibling, planned.isForeign === true);
    if (planned.written > 0) plans.push(await planVersionImport(init, { command, now, defer }, version));
    else await reportMove(init, version, now);
  }
  if (planned.written === 0) return planned;
  const imports = plans.filter((plan) => typeof plan !== 'string');
  const entries = journal === undefined ? [] : await Promise.all(imports.flatMap(({ entry }) => entry?.() ?? []));
  if (entries.length > 0) await journal?.append(entries);
  if (dryRun && imports.length === plans.length) return planned;
  const outcome =
    imports.length === 0
      ? { written: 0, present: 0, superseded: 0, changed: 0 }
      : await execute({ ...command, siblings: imports.map(({ sibling }) => sibling) });
  const total = (count: 'written' | 'superseded'): number =>
    outcome[count] + plans.filter((plan) => plan === count).length;
  return { ...planned, ...outcome, written: total('written'), superseded: total('superseded') };
}

/** Other lines may restore notes that link to a superseded version's key. */
async function reportMove(
  { records, journal, onMoved }: KeyImportInit,
  version: BackedUp,
  now: KeyState,
): Promise<void> {
  if (journal === undefined || !isLive(version.sibling) || (await records.moveAfter(version)) === undefined) return;
  const found = await unlessUnreachable(records.find(version, now));
  if (found?.state === 'live') await onMoved(version.name, found.name);
}

async function planVersionImport(init: KeyImportInit, line: Line, version: BackedUp): Promise<Plan> {
  const { name, sibling, isForeign } = version;
  const { now } = line;
  if (covers(contextOf(now), version.dot)) {
    // The engine writes such a version only if its value was edited in the file.
    const same = now.siblings.find(({ dot, writeId }) => dot === sibling.dot || writeId === sibling.writeId);
    if (same === undefined || isSameHeldValue(same, sibling) || isInternalBucket(name.bucket)) return { sibling };
    init.onChange({ ...name, becomes: 'changed' });
    return { sibling, entry: () => entryFor(init, name, now, version) };
  }
  if (isInternalBucket(name.bucket)) return { sibling: await adaptSiblingToTeam(init, line, version, NO_TRACE) };
  // The team's own versions at the key stay, or move when the line of the record's new key is imported.
  if (isForeign && isDeparture(sibling) && replacedIn(now, version).length < now.siblings.length) return 'superseded';
  const found = isDeparture(sibling) ? NO_TRACE : await init.records.find(version, now);
  if (found.state === 'departed' && !mayFollowDeparture(version, found)) return 'superseded';
  if (found.state !== 'unknown' && !isSameKey(found.name, name)) {
    const plan = await planElsewhere(init, line, version, found);
    if (plan !== undefined) return plan;
  }
  const wasLive = now.siblings.some(isLive);
  if (isLive(sibling)) init.onChange({ ...name, becomes: wasLive ? 'changed' : 'added' });
  else if (wasLive && !isDeparture(sibling)) init.onChange({ ...name, becomes: 'deleted' });
  return planHere(init, line, version, found);
}

/** A version may have undone a departure. One that an earlier backup brought is compared like any other deletion. */
function mayFollowDeparture({ past }: BackedUp, { name, read }: Found): boolean {
  return read.siblings.every((one) => originalOf(name, one) !== undefined || covers(past, dotOf(one.dot)));
}

async function planHere(init: KeyImportInit, line: Line, version: BackedUp, found: Located): Promise<Plan> {
  const { name, origin, isForeign } = version;
  const entry = async (): Promise<WriteEntry> => ({
    ...(await entryFor(init, name, line.now, version)),
    ...(origin !== undefined && (!isForeign || init.hasOrigins(name.bucket)) && { origin }),
  });
  return { sibling: await adaptSiblingToTeam(init, line, version, found), entry };
}

/** Returns `undefined` if the version is imported at its own key, whatever the other key holds. */
async function planElsewhere(
  init: KeyImportInit,
  line: Line,
  version: BackedUp,
  found: Found,
): Promise<Plan | undefined> {
  const { name, sibling } = version;
  const move = isLive(sibling) ? await init.records.moveAfter(version) : undefined;
  if (move !== undefined) {
    // The move was interrupted before the backup, and somebody has deleted its copy instead of this version.
    if (found.state === 'deleted' && init.records.isBackedUp(move)) return undefined;
    await init.onMoved(name, found.name);
    return 'superseded';
  }
  if (found.state !== 'live') return undefined;
  const { context } = version.moves.find(({ from }) => isSameKey(from, found.name)) ?? {};
  const isUnchanged =
    context !== undefined &&
    (found.siblings.every((one) => isAncestor(one, version)) || holdsUnmarkedCopy(found.read, foreignContext(context)));
  if (isUnchanged) {
    init.onChange(
      isLive(sibling) ? { ...name, becomes: 'renamed', from: found.name } : { ...found.name, becomes: 'deleted' },
    );
    if (!line.command.dryRun) line.defer(() => vacate(init, found));
    return planHere(init, line, version, NO_TRACE);
  }
  // Two records of one backup may share an origin if they predate births.
  const isImported = found.siblings.every((one) => originalOf(found.name, one) !== undefined);
  if (!isLive(sibling) || isImported) return undefined;
  if (!version.isForeign) return planLateEdit(init, line, version, found);
  return init.hasOrigins(found.name.bucket) ? joinEdits(init, line, version, found) : undefined;
}

/** Plans a version of this team whose record has moved. Returns `undefined` unless it is a late edit. */
async function planLateEdit(
  init: KeyImportInit,
  line: Line,
  version: BackedUp,
  found: Found,
): Promise<Plan | undefined> {
  const { name, sibling } = version;
  const isLate = hasAnyLeft(contextOf(line.now), version.past);
  // Once the departure is collected, no member would carry the edit.
  if (!isLate && (await init.records.movesMissedBy(version)).length > 0 && init.hasOrigins(found.name.bucket))
    return init.restoresSuperseded ? 'superseded' : joinEdits(init, line, version, found);
  if (!isLate || !mergesAutomatically(init.ports, name.bucket)) return undefined;
  // Members carry this late edit to the record, so an undo finds it there.
  init.onChange({ ...found.name, becomes: 'changed' });
  return { sibling, entry: () => entryFor(init, found.name, found.read, version) };
}

/** Adds a version to a record that the team has changed, and repeats the backup's move unless the team has moved it. */
async function joinEdits(init: KeyImportInit, line: Line, version: BackedUp, found: Found): Promise<Plan> {
  const { ports } = init;
  const { name, sibling } = version;
  const { versions } = await loadHistoryTrail(ports, found.name, await ports.history(found.name), { withLate: false });
  const own: typeof versions = [...found.siblings, ...versions.filter((one) => one.otherRecord === undefined)];
  const bases = own.filter((one) => isAncestor(one, version));
  const base = bases.find((one) => !bases.some(({ past }) => covers(past, dotOf(one.dot))));
  const isKnown = [...found.siblings, ...(base ? [base] : [])].some((one) => isSameHeldValue(one, sibling));
  const shallMove = version.moves.some(({ from }) => isSameKey(from, found.name)) && !line.now.siblings.some(isLive);
  if (!shallMove) await init.onMoved(name, found.name);
  if (isKnown && !shallMove) return 'superseded';
  init.onChange(shallMove ? { ...name, becomes: 'renamed', from: found.name } : { ...found.name, becomes: 'changed' });
  if (line.command.dryRun) return 'written';
  if (!isKnown) {
    const writeId = hashOfParts(name.bucket, name.key, sibling.dot, sibling.value);
    const over = base === undefined ? identityMarks(covering(found.siblings)) : covering([base]);
    const past = union(
      base ? await init.records.addMovementMarks(base.at ?? found.name, version, over) : over,
      copyMark(name, writeId, version.dot),
    );
    await init.journal?.append([await entryFor(init, found.name, found.read, version)]);
    await ports.write({
      ...(base?.at ?? found.name),
      value: sibling.value,
      contentType: sibling.contentType,
      writeId,
      past,
    });
  }
  if (shallMove) line.defer(() => repeatMove(init, line.command, found));
  return 'written';
}

/** The line's context goes to the new key, where it supersedes earlier backups. */
async function repeatMove(
  { ports, onMoved }: KeyImportInit,
  { bucket, key, context }: KeyLine,
  found: Found,
): Promise<void> {
  const to = { bucket, key };
  const [source, target] = await Promise.all([ports.read(found.name), ports.read(to)]);
  const origins = await Promise.all(
    [...found.siblings, ...source.siblings].map((one) => resolveRecordOrigin(ports, found.name, one)),
  );
  if (!source.siblings.some(isLive)) return;
  const marks = foreignContext(contextOfToken(bucket, key, context));
  if (new Set(origins).size > 1 || target.siblings.some(isLive)) await onMoved(to, found.name);
  else
    await ports.inTurn([found.name, to], () =>
      moveKey({ ...ports, storeSides: storeSidesForMove }, found.name, to, { marks }),
    );
}

/** The backup lacks the line of that key if its deletion was collected, or if it is in another bucket. */
async function vacate({ ports, journal }: KeyImportInit, { name, siblings: copies }: Found): Promise<void> {
  const { siblings } = await ports.read(name);
  if (!copies.every(({ dot }) => siblings.some((one) => one.dot === dot))) return;
  await journal?.append([entryOf(name, siblings, DEPARTED)]);
  const writeId = createWriteId('vacate', hashOfParts(...copies.map(({ dot }) => dot)));
  await ports.write({ ...name, ...DEPARTED, writeId, past: covering(copies) });
}

async function entryFor(
  init: KeyImportInit,
  name: KeyName,
  state: KeyState,
  { sibling }: BackedUp,
): Promise<WriteEntry> {
  return entryOf(name, (state.siblings.length > 1 ? await init.readCounted(name) : state).siblings, sibling);
}

/** Gives a sibling the past that it needs in this team. */
async function adaptSiblingToTeam(
  init: KeyImportInit,
  { command, now }: Line,
  version: BackedUp,
  found: Located,
): Promise<KeyLine['siblings'][number]> {
  const { ports } = init;
  const { name, sibling, isForeign } = version;
  if (command.dryRun || (isInternalBucket(name.bucket) && ports.bucketSettings(name.bucket).resolution === 'lww'))
    return sibling;
  const replaced = replacedIn(now, version);
  const own = found.state !== 'unknown' && isSameKey(found.name, name) ? found.siblings : [];
  const edits = own.filter((one) => !replaced.includes(one));
  let over = covering(replaced);
  if (edits.length > 0 && mergesAutomatically(ports, name.bucket)) {
    const { versions } = await ports.history(name);
    over = union(over, covering(versions.filter((one) => isAncestor(one, version))));
  }
  if (isForeign && init.hasOrigins(name.bucket)) {
    const live = edits.filter((one) => isLive(one) && originalOf(name, one) === undefined);
    // Without a common ancestor, nothing says which of the backup's movements the team's version includes.
    if (over.upper.size === 0 && live.length > 0) over = identityMarks(covering(live));
    else
      over = await init.records.addMovementMarks(
        name,
        version,
        union(over, await init.records.originMarks(command, version, over)),
      );
    over = union(over, await init.records.deletionMarks(version, over));
  }
  const writeId = sibling.writeId || hashOfParts(sibling.dot, sibling.value);
  return { ...sibling, writeId, past: union(over, copyMark(name, writeId, version.dot)) };
}

/** The key's siblings that earlier imports have written, and that the version has seen. */
function replacedIn(now: KeyState, version: BackedUp): readonly ReadSibling[] {
  if (now.siblings.length === 0) return [];
  if (version.isForeign && holdsUnmarkedCopy(now, foreignContext(version.past))) return now.siblings;
  return now.siblings.filter((one) => writeKind(one) === 'vacate' || isAncestor(one, version));
}

/** Whether `local` is the copy of a version that `version` has seen, at its key or an earlier one. */
function isAncestor(local: ReadSibling, { name, past, moves, isForeign }: BackedUp): boolean {
  return [{ from: name, context: past }, ...moves].some(({ from, context }) => {
    const original = originalOf(from, local);
    return original !== undefined && covers(isForeign ? foreignContext(context) : context, original);
  });
}
