/**
 * Stores the changes of files in the team:
 *
 *     read the file ─► stamp still the same ─► journal the write id ─► write ─► journal the new origin
 *
 * A write has the context of the version that the file continues, so it never replaces a version that the disk has not
 * shown.
 */
import { isUtf8 } from 'node:buffer';
import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { asLastChanged, covers, EMPTY_CONTEXT, union, unionOf, withLastChange } from '../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { checkFileSize, type EncodedManifest } from '../../data/files/uploads.ts';
import { needsAligning } from '../../base/formats/aligning.ts';
import { fileDateOf } from '../../base/disk/dates.ts';
import { exactStat } from '../../base/disk/spelling.ts';
import { isSiblingStocktaking, mayHoldCounts } from '../../base/formats/stored-stocktakings.ts';
import { typeOfName } from '../../base/formats/name-type.ts';
import { toKey } from '../../base/formats/names.ts';
import { covering, dotOf, hashOfParts, isLive } from '../../base/formats/versions.ts';
import { hasDeparted, stillArriving, marksWithoutBase } from '../../data/moves/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { HISTORY_KEYS } from '../../base/engine/groups.ts';
import { hashed, hashOfBytes, hashOfChunks } from '../../base/formats/content-hash.ts';
import { mergesAutomatically } from '../../base/engine/keys.ts';
import { unlessUnreachable } from '../../base/engine/outcomes.ts';
import { isPairedType, typeOfSideFile } from './databases/side-files.ts';
import type { Change, Entry } from './ledger.ts';
import { findUse, withStaleLocks } from './locks.ts';
import type { Stat } from './ports.ts';
import { departedError } from './problems.ts';
import { hasFileAtSource, marksOfReturn, locateEntryRecord, movedEntry, stayingEntry, unlinked } from './records.ts';
import { isStaleSave } from './stale-saves.ts';
import { encodePast, contentSizeAndType, fileMatchesVersion, hasShown, isBehind, isVersion } from './versions.ts';
import { hasUnseenAddition, mirrorFileOriginOf, pastOf, contextReplacedBySave, type Version } from './versions.ts';
import type { Workspace } from './workspace.ts';

/** A file that has changed, or without `stat`, that is gone. */
export interface Save {
  readonly entry: Entry;
  readonly stat: Stat | undefined;
}

/** A save that has been read, and compared with its key. */
interface ReadSave {
  readonly file: Entry;
  readonly stat: Stat;
  /** For a large file, the value is its manifest. */
  readonly stored: { readonly value: Uint8Array; readonly contentType: string };
  readonly read: ReadOutcome | undefined;
  /** The siblings with the file's content. */
  readonly same: Version[];
  readonly marks: CausalContext;
}

interface Write {
  readonly entry: Entry;
  readonly put: {
    readonly value: Uint8Array | undefined;
    readonly contentType: string;
    readonly context: string;
    readonly past: CausalContext;
    readonly writeId: string;
  };
  /** The entry after the write, apart from its context. `undefined` for a deletion. */
  readonly next: Entry | undefined;
}

/** The entry of a file that the team does not have yet. */
export function newEntry(path: string, key: string): Entry {
  return { path, key, role: 'main', context: '', base: '', hash: '', contentType: '', stamp: '', id: '', size: 0 };
}

/** The entry of a save at the path that a released file has left. It becomes a sibling at that file's new key. */
export function entryOfReleasedPath({ ledger }: Workspace, path: string): Entry | undefined {
  const gone = ledger.lastGoneFrom(path);
  const [moved] = gone?.wasLocked && gone.path === path ? ledger.of(gone.movedTo ?? '') : [];
  if (moved === undefined) return undefined;
  const { key, context, past, contentType } = moved;
  return { ...newEntry(path, key), context, past, contentType, role: 'copy', isUnseen: true, movedFrom: gone?.key };
}

export async function push(space: Workspace, saves: readonly Save[]): Promise<void> {
  const { bucket, team, ledger, unstored, changed } = space;
  for (const { entry } of saves) changed.add(entry.key);
  const writes: Write[] = [];
  const changes: Change[] = [];
  await Promise.all(
    saves.map(async ({ entry, stat }) => {
      try {
        const step = await (stat === undefined ? prepareDeletion(space, entry) : prepare(space, entry, stat));
        if ('put' in step) return void writes.push(step);
        changes.push(step);
        unstored.delete(entry.path);
      } catch (error) {
        space.tree.touch(entry.path);
        unstored.add(entry.path, error);
      }
    }),
  );
  const pending = writes.map(({ entry, put, next }) => ({
    ...entry,
    pending: { writeId: put.writeId, hash: next?.hash ?? '' },
  }));
  await ledger.commit(...changes, { set: pending });
  const written = await Promise.all(
    writes.map(async ({ entry, put, next }): Promise<Change> => {
      const { path, key } = entry;
      try {
        const context = await team.moves.write({ bucket, key, ...put });
        unstored.delete(path);
        return next === undefined ? unlinked(space, entry) : { set: [{ ...next, context }] };
      } catch (error) {
        unstored.add(path, error);
        return {};
      }
    }),
  );
  await ledger.commit(...written);
}

/** Finds out whether the journalled writes happened, so that the next save of a file replaces its last one. */
export async function recoverWrites(space: Workspace): Promise<void> {
  const { bucket, team, ledger, unstored, changed } = space;
  const changes: Change[] = [];
  const entries = ledger.entries.filter(({ path, pending }) => pending !== undefined && !unstored.isWaiting(path));
  await eachLimit(entries, HISTORY_KEYS, async ({ pending, ...entry }) => {
    const history = await team.moves.history({ bucket, key: entry.key }).catch(() => undefined);
    const all = [...(history?.siblings ?? []), ...(history?.versions ?? [])];
    const found = all.filter(({ writeId }) => writeId === pending?.writeId);
    const [version] = found;
    changed.add(entry.key);
    if (version === undefined)
      changes.push(entry.base === '' && entry.role === 'main' ? { drop: [entry.path] } : { set: [entry] });
    else if (!isVersion(version)) changes.push(unlinked(space, entry));
    else {
      const past = encodePast(union(pastOf(entry), covering(found)));
      const origin = { past, base: hashOfBytes(version.value), hash: pending?.hash ?? '' };
      changes.push({
        set: [
          {
            ...entry,
            ...origin,
            ...contentSizeAndType(version),
            stamp: '',
            shown: shownAfterSave(entry),
            isFetched: undefined,
          },
        ],
      });
    }
  });
  await ledger.commit(...changes);
}

async function prepare(space: Workspace, given: Entry, stat: Stat): Promise<Write | Change> {
  const { stamp, id, size } = stat;
  const { bucket, disk, tree } = space;
  const { path, key } = given;
  toKey(key);
  checkFileSize(size);
  const hasChanged = async (): Promise<boolean> => {
    const now = await disk.stat(path);
    if (now?.stamp !== stamp) tree.touch(given.role === 'aside' ? undefined : path);
    return now?.stamp !== stamp;
  };
  const bytes = size <= VALUE_BYTES_MAX ? await buffer(disk.read(path, { start: 0, end: size })) : undefined;
  const hash = bytes === undefined ? await hashOfChunks(disk.read(path)) : hashOfBytes(bytes);
  if (await hasChanged()) return {};
  if (hash === given.hash) return { set: [{ ...given, stamp, id, size }] };
  const entry = given.hash === '' ? given : withStaleLocks(space, given);
  const contentType = (await typeOfSideFile(space, path, hash)) ?? typeOfFile(entry, bytes);
  const file = {
    ...entry,
    hash,
    stamp,
    id,
    size,
    contentType,
    listed: undefined,
    shown: shownAfterSave(entry),
    hasReusedPath: undefined,
    isFetched: undefined,
    checkpoint: undefined,
  };

  const read = await readIfReachable(space, key);
  const marks = (await unlessUnreachable(marksOfSave(space, file, read))) ?? EMPTY_CONTEXT;
  if (marks === 'departed') return refuse(space, entry);
  const followed = await unlessUnreachable(followMove(space, entry, read));
  if (followed !== undefined) return { set: [followed] };
  // As a new file, the save becomes a sibling. An empty hash means that the user has resolved a conflict.
  if (entry.hasReusedPath && entry.hash !== '') return prepare(space, { ...newEntry(path, key), contentType }, stat);
  const same = (await siblingsHeldBy(space, file, read)).filter((one) => !mayBeOtherTaking(space, entry, one));
  await requireJoinable(space, entry, same);
  if (hasUnknownBase(entry, hash, bytes, same)) return prepareSibling(space, entry, stat);
  const dropped = droppedBy(bucket, entry, same, read);
  if (read !== undefined && same[0] !== undefined && dropped.length === 0 && !isBehind(bucket, entry, read))
    return (await hasChanged())
      ? {}
      : {
          set: [
            {
              ...file,
              ...mirrorFileOriginOf(read, same),
              ...contentSizeAndType(same[0]),
              ...sourceOf(space, file, same),
            },
          ],
        };

  const stored = bytes === undefined ? await upload(space, file) : { value: bytes, contentType };
  if (stored === undefined) {
    await hasChanged();
    return {};
  }
  return planWrite(space, entry, { file, stat, stored, read, same, marks });
}

function planWrite(space: Workspace, entry: Entry, save: ReadSave): Write {
  const { file, stat, stored, read, same, marks } = save;
  const replaced = covering(alsoReplaced(entry, read).filter((one) => !mayHaveCounted(space, entry, one, read)));
  // An unchanged file that joins its deleted key again must not pass for a retry of its first write.
  const origin = entry.base === '' && replaced.upper.size > 0 ? { ...entry, past: encodePast(replaced) } : entry;
  const writeId = writeIdOf(space, origin, stat.stamp, stored.value);
  const put = { ...stored, context: entry.context, past: union(pastOf(entry), covering(same)) };
  const next = { ...file, past: undefined, base: hashOfBytes(stored.value) };
  const past = unionOf([put.past, replaced, marks]);
  const fullId = isFirstUpload(entry, read)
    ? withDate(space, stat, writeId)
    : withKind(space, entry.key, same, droppedBy(space.bucket, entry, same, read), writeId);
  return { entry, put: { ...put, past, writeId: fullId }, next };
}

/** The entry of an open file whose record has moved since the last pass. */
async function followMove(space: Workspace, entry: Entry, read?: ReadOutcome): Promise<Entry | undefined> {
  const { role, base, movesTo, isUnseen, path } = entry;
  if (role !== 'main' || base === '' || movesTo !== undefined || isCurrent(space, entry, read)) return undefined;
  if (!isUnseen && (await findUse(space, path)) === undefined) return undefined;
  const found = await locateEntryRecord(space, entry);
  const moved = found.state === 'live' ? await movedEntry(space, entry, found) : undefined;
  return moved !== undefined && space.ledger.of(moved.key).length === 0 ? stayingEntry(entry, moved) : undefined;
}

function hasUnknownBase(entry: Entry, hash: string, bytes: Buffer | undefined, same: readonly Version[]): boolean {
  // An unchanged file that is written again, as after the deletion of a conflict copy, is no save.
  const isUnchanged = entry.hash === '' && entry.base !== '' && (hash === entry.base || same.length > 0);
  if (entry.isUnseen) return !isUnchanged;
  // A save with a sibling's content chooses that sibling, as when a conflict copy is renamed onto the file.
  return entry.role !== 'copy' && same.length === 0 && isStaleSave(entry.shown, bytes);
}

/** A conflict copy remembers the texts of the main file, whose place it may take. */
function shownAfterSave({ role, shown }: Entry): Entry['shown'] {
  return role === 'copy' ? shown : undefined;
}

/** A log has random salts, so one that equals a teammate's is a copy of theirs, as in a mirror that is started again. */
function sourceOf({ team }: Workspace, { path, size }: Entry, same: readonly Version[]): Pick<Entry, 'isFetched'> {
  const isCopy = path.endsWith('-wal') && size > 0;
  return isCopy && same.every((one) => asLastChanged(one).writtenBy !== team.moves.self) ? { isFetched: true } : {};
}

function isFirstUpload({ base }: Entry, read?: ReadOutcome): boolean {
  return base === '' && (read?.siblings.length ?? 0) === 0;
}

/** A save whose base is unknown continues the record, replaces no version, and is never merged automatically. */
async function prepareSibling(space: Workspace, entry: Entry, stat: Stat): Promise<Write | Change> {
  const past = encodePast(marksWithoutBase(contextReplacedBySave(space.bucket, entry)));
  const detached = { ...entry, context: '', past, base: '', hash: '', isUnseen: undefined, shown: undefined };
  const step = await prepare(space, detached, stat);
  if (!('put' in step)) return step;
  const writeId = createWriteId('apart', writeIdOf(space, detached, stat.stamp, step.put.value));
  return { ...step, put: { ...step.put, writeId } };
}

function withDate({ ledger, team, clock }: Workspace, { modifiedMs }: Stat, writeId: string): string {
  const writtenAt = ledger.settings.keepDates ? fileDateOf(modifiedMs, clock.wallMs()) : undefined;
  const writtenBy = team.moves.self;
  if (writtenAt === undefined || writtenBy === undefined) return writeId;
  return withLastChange(writeId, { writeId, writtenBy, writtenAt });
}

/** The siblings that a save replaces, except those with the file's content. */
function droppedBy(bucket: string, entry: Entry, same: readonly Version[], read?: ReadOutcome): ReadSibling[] {
  const seen = contextReplacedBySave(bucket, entry);
  return read?.siblings.filter(({ dot }) => covers(seen, dotOf(dot)) && !same.some((one) => one.dot === dot)) ?? [];
}

/** A save keeps both if the user has given the conflict's other files ordinary names. */
function withKind({ ledger }: Workspace, key: string, same: Version[], dropped: ReadSibling[], id: string): string {
  const isCopied = ({ value }: ReadSibling): boolean => {
    const base = value && hashOfBytes(value);
    return ledger.entries.some((entry) => entry.key !== key && entry.base === base);
  };
  return same.length > 0 && dropped.length > 0 && dropped.every(isCopied) ? createWriteId('keepBoth', id) : id;
}

async function siblingsHeldBy({ bucket, disk }: Workspace, file: Entry, read?: ReadOutcome): Promise<Version[]> {
  const same: Version[] = [];
  const hasType = (version: Version): boolean =>
    !isPairedType(file.contentType) || contentSizeAndType(version).contentType === file.contentType;
  for (const version of read?.siblings.filter(isVersion).filter(hasType) ?? [])
    if (!hasUnseenAddition(bucket, file, version) && (await fileMatchesVersion(disk, file, version)))
      same.push(version);
  return same;
}

/**
 * Whether the version is a teammate's record or CSV file that was saved concurrently with this file. Equal bytes may
 * then be two takings from a stock, so the save is written, and the members decide whether to join it.
 */
function mayBeOtherTaking({ bucket, team, ledger }: Workspace, entry: Entry, version: Version): boolean {
  const isEdit = entry.base !== '' && entry.hash !== '';
  if (!isEdit || !mayHoldCounts(version.contentType) || !mergesAutomatically(team.moves, bucket)) return false;
  const isOwn = asLastChanged(version).writtenBy === team.moves.self;
  return !isOwn && ![entry, ...ledger.of(entry.key)].some((one) => hasShown(bucket, one, version));
}

/**
 * A new file must not join a record that another file still continues, because that file's save would replace its text.
 * @throws ApiError until the other file has followed the record's move.
 */
async function requireJoinable(space: Workspace, { base }: Entry, same: readonly Version[]): Promise<void> {
  for (const version of base === '' ? same : []) if (await hasFileAtSource(space, version)) throw stillArriving();
}

/** Looks for the file's record only if the key no longer has the file's version. */
async function marksOfSave(space: Workspace, file: Entry, read?: ReadOutcome): Promise<CausalContext | 'departed'> {
  if (file.hasDeparted) return 'departed';
  if (file.base === '') return marksOfReturn(space, file);
  return !isCurrent(space, file, read) && hasDeparted(await locateEntryRecord(space, file))
    ? 'departed'
    : EMPTY_CONTEXT;
}

function isCurrent({ bucket }: Workspace, entry: Entry, read?: ReadOutcome): boolean {
  const seen = contextReplacedBySave(bucket, entry);
  return read?.siblings.some((one) => isLive(one) && covers(seen, dotOf(one.dot))) ?? true;
}

/** Leaves a save on the disk. A replaced file keeps its entry, without which no scan would find it. */
function refuse(space: Workspace, entry: Entry): Change {
  if (entry.role !== 'aside') return unlinked(space, { ...entry, hasDeparted: true });
  if (entry.hasDeparted) throw departedError();
  return { set: [{ ...entry, hasDeparted: true }] };
}

/** Stores the parts of a large file, and returns its manifest. `undefined` if the file has changed meanwhile. */
async function upload({ bucket, disk, team, ledger }: Workspace, file: Entry): Promise<EncodedManifest | undefined> {
  const { path, key, contentType, size, stamp, hash } = file;
  const uploaded = createHash('sha256');
  const chunks = hashed(disk.read(path), uploaded);
  const uploadId = hashOfParts(ledger.settings.id, stamp, hash);
  const manifest = await team.files.uploads.store({ bucket, key, contentType, size, uploadId, w: 'any' }, chunks);
  return uploaded.digest('base64url') === hash ? manifest : undefined;
}

async function prepareDeletion(space: Workspace, entry: Entry): Promise<Write | Change> {
  const read = await readIfReachable(space, entry.key);
  if ((await exactStat(space.disk)(entry.path))?.kind === 'file') {
    space.tree.touch(entry.path);
    return {};
  }
  if (read !== undefined && !read.siblings.some(isLive) && !isBehind(space.bucket, entry, read))
    return unlinked(space, entry);
  const past = union(pastOf(entry), covering(alsoReplaced(entry, read)));
  // A file that has followed a move has the move's mark, so its deletion would also end a moved version that it lacks.
  const seen = union(contextReplacedBySave(space.bucket, entry), past);
  if (read?.siblings.some((one) => isLive(one) && one.origin === 'moved' && !covers(seen, dotOf(one.dot))))
    return unlinked(space, entry);
  const writeId = writeIdOf(space, entry, entry.stamp, undefined);
  return { entry, put: { value: undefined, contentType: '', context: entry.context, past, writeId }, next: undefined };
}

/** A new file replaces the deletions of its key. Another one replaces the siblings that repeat the value it continues. */
function alsoReplaced({ base }: Entry, read: ReadOutcome | undefined): readonly ReadSibling[] {
  const siblings = read?.siblings ?? [];
  if (base === '') return siblings.some(isLive) ? [] : siblings;
  return siblings.filter(({ value }) => value !== undefined && hashOfBytes(value) === base);
}

/** Whether a sibling may have changed a count, although it has the value that the file continues. */
function mayHaveCounted({ bucket }: Workspace, entry: Entry, one: ReadSibling, read?: ReadOutcome): boolean {
  if (read === undefined || !isVersion(one)) return false;
  return hasUnseenAddition(bucket, entry, one) || needsAligning(read) || isSiblingStocktaking(one, read);
}

/** A retry has the same id, also after a crash. */
function writeIdOf({ ledger }: Workspace, entry: Entry, stamp: string, value: Uint8Array | undefined): string {
  return createWriteId('mirror', hashOfParts(ledger.settings.id, entry.key, entry.context, entry.past, stamp, value));
}

/** A write does not depend on the read, which only avoids needless conflicts. */
function readIfReachable({ bucket, team }: Workspace, key: string): Promise<ReadOutcome | undefined> {
  return team.moves.read({ bucket, key }).catch(() => undefined);
}

function typeOfFile({ path, contentType }: Entry, bytes: Buffer | undefined): string {
  return contentType || (typeOfName(path, bytes) ?? typeOfContent(bytes));
}

function typeOfContent(bytes: Buffer | undefined): string {
  return bytes !== undefined && isUtf8(bytes) && !bytes.includes(0)
    ? 'text/plain; charset=utf-8'
    : 'application/octet-stream';
}
