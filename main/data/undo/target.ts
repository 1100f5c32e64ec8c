/** Finds the record that a journal entry has changed, and writes its earlier values back. */
import {
  type CausalContext,
  covers,
  EMPTY_CONTEXT,
  type ReadOutcome,
  type ReadSibling,
  union,
  unionOf,
} from '../../../p2p/index.ts';
import { createWriteId, isByUndo, writeKind } from '../../../p2p/write-id.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { contextOf, covering, DEPARTED, dotOf, isLive } from '../../base/formats/versions.ts';
import {
  hasAnyArrived,
  hasAnyLeft,
  hasDeparted,
  isSharedOrigin,
  movesFrom,
  locate,
  folderMarksIn,
  resolveRecordOrigin,
  marksToRestore,
  marksToSeparate,
  stillArriving,
  revive,
} from '../moves/index.ts';
import { DELETION, hashOfVersion, versionsBefore, type WriteEntry } from './journal.ts';

interface Undo {
  readonly ports: Keys;
  readonly writeId: string;
}

export interface Target {
  readonly name: KeyName;
  readonly read: ReadOutcome;
  /** The record's own siblings. */
  readonly siblings: readonly ReadSibling[];
  /** Another record has a value at the key. */
  readonly isShared: boolean;
  /** The origin of the entry's earlier values. */
  readonly origin: string | undefined;
}

/**
 * @param written The hashes of the job's writes to the entry's key.
 * @param read The state of that key.
 * @returns `undefined` if the record must be left alone, for example after a move to another team.
 * @throws ApiError `QUORUM_UNREACHABLE` while a move of the record is arriving.
 */
export async function findUndoTarget(
  { ports, writeId }: Undo,
  entry: WriteEntry,
  written: readonly string[],
  read: ReadOutcome,
): Promise<Target | undefined> {
  const name = { bucket: entry.bucket, key: entry.key };
  const { siblings } = read;
  if (hasOnlyLeftTeam(read)) return undefined;
  const marks = marksOf(entry);
  const origin =
    entry.marks && entry.before.length > 0 ? await resolveRecordOrigin(ports, name, { past: marks }) : undefined;
  const here = { name, read, siblings, isShared: false, origin };
  const isUndone = siblings.length > 0 && siblings.every((one) => isByUndo(one, writeId));
  if (entry.marks === null || hasHeldOneRecord(read) || isUndone || written.includes(hashOfVersion(DEPARTED)))
    return here;
  const own = entry.origin ?? origin ?? (await createdOrigin(ports, entry, written, read));
  if (own === undefined) return here;
  const found = await locate(ports, { ...name, origin: own });
  if (hasDeparted(found)) return undefined;
  if (found.state === 'unknown') {
    if (found.isArriving) throw stillArriving();
    return { ...here, siblings: [], isShared: siblings.some(isLive) };
  }
  if (!isSameKey(found.name, name)) {
    // The origin of a record without a birth is also that of an earlier one that had left the key before the job.
    if (isSharedOrigin(name, own) && !(await hasMovedSince(ports, entry, read))) return here;
    // The job has replaced another record, whose values do not belong to this one.
    if (origin !== undefined && origin !== own) return undefined;
  }
  const before = versionsBefore(entry).map(hashOfVersion);
  // Records that the job has found or left in conflict are reverted together.
  const isJobs = (one: ReadSibling): boolean =>
    found.siblings.includes(one) || (found.state === 'live' && [...before, ...written].includes(hashOfVersion(one)));
  const isShared = found.read.siblings.some((one) => isLive(one) && !isJobs(one));
  return { name: found.name, read: found.read, siblings: found.read.siblings.filter(isJobs), isShared, origin };
}

/** Whether a move away from the key has seen the job's write. */
async function hasMovedSince(ports: Undo['ports'], entry: WriteEntry, read: ReadOutcome): Promise<boolean> {
  const name = { bucket: entry.bucket, key: entry.key };
  const moves = await movesFrom(ports, name, entry.dots === '' ? contextOf(read) : undefined);
  return moves.some(({ context }) => hasSeen(context, entry));
}

/** A creation gets its origin after it is journaled. The oldest version with the job's value shows it. */
async function createdOrigin(
  ports: Keys,
  entry: WriteEntry,
  written: readonly string[],
  read: ReadOutcome,
): Promise<string | undefined> {
  const name = { bucket: entry.bucket, key: entry.key };
  const context = contextOf(read);
  // Most keys still have their first version, and need no further read.
  if (!hasAnyLeft(context) && read.siblings.every((one) => one.isFirst === true)) return undefined;
  const { versions } = await ports.history(name);
  const first = [...read.siblings, ...versions].findLast(
    (one) => written.includes(hashOfVersion(one)) && hasSeen(one.past, entry),
  );
  return first && resolveRecordOrigin(ports, name, first);
}

/**
 * @param isHalfDone The key has some of the earlier values from an interrupted undo.
 * @returns The record's key, or `undefined` if its title is taken and it cannot get another.
 */
export async function writeBack(
  { ports, writeId }: Undo,
  entry: WriteEntry,
  target: Target,
  isHalfDone: boolean,
): Promise<KeyName | undefined> {
  const { name, read, siblings, isShared, origin } = target;
  const versions = entry.before.length === 0 ? [DELETION] : versionsBefore(entry);
  const isDeleted = !siblings.some(isLive);
  const keepsOrigin = origin !== undefined && mergesAutomatically(ports, name.bucket);
  if (isDeleted && isShared) return keepsOrigin ? revive(ports, name, origin, { contents: versions }) : undefined;
  const id = isDeleted ? createWriteId('revive', writeId) : writeId;
  const over = isShared ? covering(siblings) : contextOf(read);
  const marks = keepsOrigin
    ? ((await marksToSeparate(ports, target, entry.dots.split(','))) ??
      (await marksToRestore(ports, name, over, origin, writeId)))
    : EMPTY_CONTEXT;
  const past = read.siblings.length === 0 ? union(marks, folderMarksIn(marksOf(entry))) : marks;
  const replacing = isShared ? { past: union(over, past) } : { context: read.context, past };
  const causality = isHalfDone ? { past: unionOf(siblings.map((one) => one.past)) } : replacing;
  const done = isHalfDone ? siblings.map(hashOfVersion) : [];
  for (const [at, version] of versions.entries())
    if (!done.includes(hashOfVersion(version)))
      await ports.write({ ...name, ...version, ...causality, writeId: at === 0 ? id : `${id}-${at}` });
  return name;
}

function marksOf({ marks }: WriteEntry): CausalContext {
  return { upper: new Map(marks), except: [] };
}

/** Whether a context covers the versions that the key had before the job's write. */
function hasSeen(context: CausalContext, { dots }: WriteEntry): boolean {
  return dots === '' || dots.split(',').every((dot) => covers(context, dotOf(dot)));
}

/** Whether the key's record went to another team, and no record has moved from here to another key. */
function hasOnlyLeftTeam(read: ReadOutcome): boolean {
  return read.siblings.some((one) => writeKind(one) === 'depart') && !hasAnyLeft(contextOf(read));
}

function hasHeldOneRecord(read: ReadOutcome): boolean {
  const context = contextOf(read);
  return read.siblings.length > 0 && !hasAnyArrived(context) && !hasAnyLeft(context);
}
