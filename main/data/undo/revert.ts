/**
 * Reverts the changes in an undo journal. A record is reverted under the key that it has now, and only while it holds
 * exactly what the job wrote, unless the journal names the fields that changed. Files and columns that the job added
 * stay while later work uses them.
 */
import { isDeepStrictEqual } from 'node:util';
import { createWriteId, isByUndo } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { essenceOf } from '../../shared/content-type.ts';
import { type JobProgress, type KeyFailure, NO_PROGRESS, withGroup } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { Move } from '../../shared/links/plan.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { withField } from '../../shared/fields/record.ts';
import { fieldsMaybeStored } from '../columns/contents.ts';
import { changeSchema, readSchema, updateSchema } from '../columns/schemas.ts';
import { expiredVersions, timeUnderRule } from '../expiry/restored.ts';
import type { Files } from '../files/files.ts';
import { whenIndexed } from '../index-queries/still-indexing.ts';
import { isWhole, type Links } from '../links/links.ts';
import { beforeRelinking, type MovingKeys, logReturn } from '../moves/index.ts';
import { withCounts } from '../reads/get.ts';
import { DEPARTED, isDeparture, isLive } from '../../base/formats/versions.ts';
import { parseSoleRecord } from '../records/patch.ts';
import {
  DELETION,
  dotsOf,
  hashOfVersion,
  type SchemaEntry,
  UndoJournal,
  type Version,
  versionsBefore,
  type WriteEntry,
} from './journal.ts';
import { findUndoTarget, type Target, writeBack } from './target.ts';
import { relinkRestored } from './relink.ts';
import { revertMerge } from './revert-merge.ts';

export interface UndoPorts {
  readonly engine: Engine;
  readonly files: Pick<Files, 'keep'>;
  readonly links: Pick<Links, 'requireIndex' | 'links' | 'planRelink'>;
  readonly log: Log;
}

export interface UndoOptions {
  /** Uses the offline fallback. Defaults to true. */
  readonly fallback?: boolean;
  /** Keys that are not reverted. */
  readonly keeps?: readonly KeyName[];
  /** The write id of the undo. A repeated write then adds no version. */
  readonly writeId?: string;
}

/** All changes of the job to one key, from one entry or several. */
interface Change {
  /** The position of the entry that holds the earlier values. */
  readonly first: number;
  readonly before: readonly string[];
  readonly written: string[];
}

type Result = 'reverted' | 'kept' | KeyFailure;
/** With `movedTo`, the record is under another key than the one that the attempt holds. */
type Attempt = Result | 'postponed' | { readonly movedTo: KeyName };
type Reverted = Pick<Job, 'id' | 'files' | 'folder' | 'signal' | 'startedAt'> & { report(progress: JobProgress): void };

/** A moved record takes two attempts, and one more each time that it moves during the undo. */
const ATTEMPTS_MAX = 5;
const DELETED = hashOfVersion(DELETION);
const MOVED_AWAY = hashOfVersion(DEPARTED);

/** Can be repeated. @throws the signal's reason, or an ApiError that concerns all keys. */
export async function revertJournal(ports: UndoPorts, job: Reverted, options: UndoOptions = {}): Promise<void> {
  const { fallback = true, writeId = createWriteId('undo', job.id) } = options;
  const journal = new UndoJournal(job);
  const keys = openKeys(ports.engine, { batched: true, files: ports.files, fallback });
  const moves = keys;
  const undo = { ports: moves, writeId };
  const moved: Move[] = [];
  const rewritten = new Set<string>();
  /** By origin, the keys to which the job had written records, and those to which records have returned. */
  const [left, returned] = [new Map<string, KeyName>(), new Map<string, KeyName>()];
  const { changes, schemas } = await survey(journal);
  const keeps = new Set(options.keeps?.map(keyId));
  const reverted = new Set<string>();
  const addedFiles: WriteEntry[] = [];
  const giveWay = createYielder();
  let progress = { ...NO_PROGRESS, total: changes.size, kept: 0 };

  const mayBeUsed = async ({ bucket, key }: KeyName): Promise<boolean> => {
    const found = await ports.links.links({ bucket, key }, { mode: 'proof' });
    return !isWhole(found) || found.backlinks.some((source) => !reverted.has(keyId(source)));
  };
  const revert = async (entry: WriteEntry, areFilesDue: boolean): Promise<Result | 'postponed'> => {
    let held: KeyName = entry;
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
      const result: Attempt = await moves.inTurn(held, () => revertAt(held, entry, areFilesDue));
      if (typeof result === 'string' || !('movedTo' in result)) return result;
      held = result.movedTo;
    }
    return 'kept';
  };
  const revertAt = async (held: KeyName, entry: WriteEntry, areFilesDue: boolean): Promise<Attempt> => {
    if (entry.merge !== undefined) return revertMerge(keys, entry, entry.merge, writeId);
    const from = { bucket: entry.bucket, key: entry.key };
    const read = await keys.read(from);
    // The write was never made.
    if (dotsOf(read.siblings) === entry.dots) {
      reverted.add(keyId(from));
      return 'reverted';
    }
    const change = changes.get(keyId(entry)) ?? { before: [], written: [] };
    const target = await findUndoTarget(undo, entry, change.written, read);
    if (target === undefined) return 'kept';
    const { name } = target;
    if (!isSameKey(held, name)) return { movedTo: name };
    if (!areFilesDue && !isSameKey(from, name)) moved.push({ from, to: name });
    const whole = await revertWhole(entry, change, target, areFilesDue);
    const result =
      whole === 'kept' && !target.isShared ? await revertFields(ports.engine, keys, { ...entry, ...name }) : whole;
    if (result !== 'reverted') return result;
    if (!target.isShared) reverted.add(keyId(name));
    if (entry.origin !== undefined && entry.origin !== target.origin && entry.hash !== MOVED_AWAY)
      left.set(entry.origin, name);
    if (target.origin !== undefined) returned.set(target.origin, name);
    return result;
  };
  const revertWhole = async (
    entry: WriteEntry,
    change: Pick<Change, 'before' | 'written'>,
    target: Target,
    areFilesDue: boolean,
  ): Promise<Result | 'postponed'> => {
    const { name, siblings } = target;
    const values = siblings.filter(isLive);
    const hashes = values.map(hashOfVersion);
    // A crash came between the writes that restore a conflict.
    const isHalfDone = values.length > 0 && values.every((one) => isByUndo(one, writeId));
    let held = heldBy(change, hashes, siblings.some(isDeparture), isHalfDone);
    if (held === 'other')
      for (const version of await beforeRelinking(moves, name, values))
        if (held === 'other') held = heldBy(change, [hashOfVersion(version)], false, false);
    if (held === 'other' && (await hasExpiredByJob(ports.engine, moves, entry, change.written, target)))
      held = 'written';
    if (held === 'earlier') return 'reverted';
    if (held === 'other' || keeps.has(keyId(entry))) return 'kept';
    if (change.before.length === 0 && values.some(isFile)) {
      if (!areFilesDue) return 'postponed';
      if (await mayBeUsed(name)) return 'kept';
    }
    const to = await writeBack(undo, entry, target, isHalfDone);
    if (to !== undefined && change.before.length > 0) rewritten.add(keyId(to));
    return to === undefined ? 'kept' : 'reverted';
  };
  const revertGroup = async (group: readonly WriteEntry[], areFilesDue = false): Promise<void> => {
    await giveWay();
    job.signal.throwIfAborted();
    const attempts = group.map(async (entry): Promise<Result | []> => {
      const result = await revert(entry, areFilesDue).catch((error: unknown) => ({
        ...(entry.merge && { bucket: entry.bucket }),
        key: entry.key,
        error,
      }));
      if (result !== 'postponed') return result;
      addedFiles.push(entry);
      return [];
    });
    const results = (await Promise.all(attempts)).flat();
    const kept = progress.kept + results.filter((result) => result === 'kept').length;
    progress = { ...progress, ...withGroup(progress, results, ports.log), done: progress.done + results.length, kept };
    job.report(progress);
  };

  const group: WriteEntry[] = [];
  let position = 0;
  for await (const entry of journal.entries()) {
    position += 1;
    if (entry.kind !== 'write' || changes.get(keyId(entry))?.first !== position) continue;
    if (group.push(entry) === UNSIZED_KEYS) await revertGroup(group.splice(0));
  }
  await revertGroup(group);
  await eachLimit([...left], UNSIZED_KEYS, ([origin, from]) =>
    logReturn(moves, origin, from, returned.get(origin) ?? from),
  );
  if (!(await relinkRestored(moves, ports.links, moved, rewritten)))
    job.report({ ...progress, areLinksIncomplete: true });
  // `mayBeUsed` must not wait for a build while it holds a file's turn.
  if (addedFiles.length > 0) await whenIndexed(() => ports.links.requireIndex(), job.signal);
  // Files and columns come last, because only the records that remain can need them.
  while (addedFiles.length > 0) await revertGroup(addedFiles.splice(0, UNSIZED_KEYS), true);
  for (const entry of schemas.toReversed()) await revertColumns(ports.engine, entry, job.startedAt, reverted);
}

/** Reverts the fields of a record that still have the values which the job gave them. */
async function revertFields(engine: Engine, keys: Keys, entry: WriteEntry): Promise<Result> {
  const { bucket, key, fields } = entry;
  if (fields === undefined) return 'kept';
  const { siblings, context } = await withCounts(engine, entry, await keys.read({ bucket, key }));
  const before = parseSoleRecord(versionsBefore(entry));
  const now = parseSoleRecord(siblings);
  if (before === undefined || now === undefined) return 'kept';
  const differing = fields.filter(({ field }) => now.fields.get(field) !== before.fields.get(field));
  const own = differing.filter(({ field, to }) => (now.fields.get(field) ?? null) === to);
  const text = own.reduce((source, { field }) => withField(source, field, before.fields.get(field)), now.text);
  if (own.length > 0)
    await keys.write({ bucket, key, context, value: Buffer.from(text), contentType: now.contentType });
  return own.length === differing.length ? 'reverted' : 'kept';
}

/** Whether a key with these values holds what it had before the job, what the job wrote, or later work. */
function heldBy(
  { before, written }: Pick<Change, 'before' | 'written'>,
  hashes: readonly string[],
  hasMoved: boolean,
  isHalfDone: boolean,
): 'earlier' | 'written' | 'other' {
  // A backup may hold a move. Its undo deletes the note's new key, so it must also revert the departure.
  if (hashes.length === 0 && hasMoved && !written.includes(MOVED_AWAY)) return 'other';
  const isEarlier = hashes.every((hash) => before.includes(hash));
  if (isEarlier && before.every((hash) => hashes.includes(hash))) return 'earlier';
  const holdsWritten = hashes.length === 0 ? hasMoved || written.includes(DELETED) : !isEarlier || isHalfDone;
  const holdsOthers = hashes.some((hash) => !written.includes(hash) && !before.includes(hash));
  return holdsWritten && !holdsOthers ? 'written' : 'other';
}

/** Whether a rule has deleted the job's value, at a time that the job had written. */
async function hasExpiredByJob(
  engine: Engine,
  moves: MovingKeys,
  entry: WriteEntry,
  written: readonly string[],
  { name, siblings }: Target,
): Promise<boolean> {
  const expired = (await expiredVersions(moves, name, siblings)).find((one) => written.includes(hashOfVersion(one)));
  const [before] = versionsBefore(entry);
  if (expired === undefined || before === undefined) return false;
  return (await timeUnderRule(engine, name.bucket, before)) !== (await timeUnderRule(engine, name.bucket, expired));
}

async function survey(journal: UndoJournal) {
  const changes = new Map<string, Change>();
  const schemas: SchemaEntry[] = [];
  let position = 0;
  for await (const entry of journal.entries()) {
    position += 1;
    if (entry.kind === 'schema') schemas.push(entry);
    if (entry.kind !== 'write') continue;
    const known = changes.get(keyId(entry));
    const before = versionsBefore(entry).map(hashOfVersion);
    // If somebody else wrote between two writes of the job, the undo returns to that version.
    if (known !== undefined && before.every((hash) => known.written.includes(hash) || known.before.includes(hash)))
      known.written.push(entry.hash);
    else changes.set(keyId(entry), { first: position, before, written: [entry.hash] });
  }
  return { changes, schemas };
}

function isFile({ contentType }: Version): boolean {
  const essence = essenceOf(contentType);
  return essence !== 'text/markdown' && essence !== 'text/plain' && !isJsonType(essence);
}

/** Keeps the columns and views that somebody has changed since, and the columns that later records have a value in. */
async function revertColumns(
  engine: Engine,
  { bucket, used, replaced = [], ...added }: SchemaEntry,
  startedAt: number,
  reverted: ReadonlySet<string>,
): Promise<void> {
  const { columns, views } = await readSchema(engine, bucket);
  const isAdded = (item: unknown): boolean =>
    [...added.columns, ...added.views].some((one) => isDeepStrictEqual(one, item));
  const own = columns.filter(isAdded).map(({ field }) => field);
  const changed = replaced.map(({ field }) => field).filter((field) => own.includes(field));
  const reliedOn = await fieldsMaybeStored(engine, bucket, changed, {
    only: (key) => !reverted.has(keyId({ bucket, key })),
    sinceMs: startedAt,
  });
  const earlier = replaced.filter(({ field }) => changed.includes(field) && !reliedOn.has(field));
  if (earlier.length > 0)
    await updateSchema(engine, bucket, (draft) =>
      draft.replace({
        ...draft.schema,
        columns: draft.schema.columns.map((column) => earlier.find(({ field }) => field === column.field) ?? column),
      }),
    );
  const fields = own.filter((field) => !changed.includes(field));
  const unusedBefore = fields.filter((field) => !used.includes(field));
  const needed = await fieldsMaybeStored(engine, bucket, unusedBefore);
  const changes = [
    ...views.filter(isAdded).map(({ id }) => ({ view: id, remove: true }) as const),
    ...fields.filter((field) => !needed.has(field)).map((field) => ({ column: field, remove: true }) as const),
  ];
  if (changes.length > 0) await changeSchema(engine, bucket, changes);
}
