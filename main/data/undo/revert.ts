/**
 * Reverts the changes in an undo journal. A key is reverted only while it holds exactly what the job wrote, unless the
 * journal names the fields that changed. Files and columns that the job added stay while later work uses them.
 */
import { isDeepStrictEqual } from 'node:util';
import type { KeyName } from '../../contract/index.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import { inBatches } from '../../base/engine/batches.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { essenceOf, isJsonType } from '../../base/formats/charset.ts';
import { type JobProgress, type KeyFailure, NO_PROGRESS, withGroup } from '../../base/runtime/job-progress.ts';
import type { Job } from '../../base/runtime/job.ts';
import type { Log } from '../../base/runtime/scope.ts';
import { keyId } from '../../shared/same-key.ts';
import { withField } from '../../shared/fields/record.ts';
import { storedFields } from '../columns/contents.ts';
import { changeSchema, readSchema, updateSchema } from '../columns/schemas.ts';
import type { Files } from '../files/files.ts';
import { keepingFiles } from '../files/keeping-files.ts';
import type { Links } from '../links/links.ts';
import { withCounts } from '../moves/reads.ts';
import { DEPARTED, isDeparture, isLive } from '../moves/writes.ts';
import { recordOf } from '../records/patch.ts';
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
import { revertMerge } from './revert-merge.ts';

export interface UndoPorts {
  readonly engine: Engine;
  readonly files: Pick<Files, 'keep'>;
  readonly links: Pick<Links, 'links'>;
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
type Reverted = Pick<Job, 'id' | 'folder' | 'signal' | 'startedAt'> & { report(progress: JobProgress): void };

const DELETED = hashOfVersion(DELETION);
const MOVED_AWAY = hashOfVersion(DEPARTED);

/** Can be repeated. @throws the signal's reason, or an ApiError that concerns all keys. */
export async function revertJournal(ports: UndoPorts, job: Reverted, options: UndoOptions = {}): Promise<void> {
  const { fallback = true, writeId = `undo-${job.id}` } = options;
  const journal = new UndoJournal(job.folder);
  const keys = new BulkAccess(keepingFiles(inBatches(ports.engine), ports.files), fallback);
  const { changes, schemas } = await survey(journal);
  const keeps = new Set(options.keeps?.map(keyId));
  const reverted = new Set<string>();
  const addedFiles: WriteEntry[] = [];
  const giveWay = createYielder();
  let progress = { ...NO_PROGRESS, total: changes.size, kept: 0 };

  const isUsed = async ({ bucket, key }: KeyName): Promise<boolean> =>
    (await ports.links.links({ bucket, key })).backlinks.some((source) => !reverted.has(keyId(source)));
  const revert = async (entry: WriteEntry, areFilesDue: boolean): Promise<Result | 'postponed'> => {
    if (entry.merge !== undefined) return revertMerge(keys, entry, entry.merge, writeId);
    const { bucket, key } = entry;
    const { siblings, context } = await keys.read({ bucket, key });
    const { before = [], written = [] } = changes.get(keyId(entry)) ?? {};
    const values = siblings.filter(isLive);
    const hashes = values.map(hashOfVersion);
    // The write was never made.
    if (dotsOf(siblings) === entry.dots) return 'reverted';
    // A crash came between the writes that restore a conflict.
    const isHalfDone = values.length > 0 && values.every((one) => one.writeId.startsWith(writeId));
    const held = heldBy({ before, written }, hashes, siblings.some(isDeparture), isHalfDone);
    if (held === 'earlier') return 'reverted';
    if (held === 'other' || keeps.has(keyId(entry))) return 'kept';
    if (before.length === 0 && values.some(isFile)) {
      if (!areFilesDue) return 'postponed';
      if (await isUsed(entry)) return 'kept';
    }
    for (const [at, version] of (before.length === 0 ? [DELETION] : versionsBefore(entry)).entries())
      if (!isHalfDone || !hashes.includes(hashOfVersion(version))) {
        const causality = { writeId: at === 0 ? writeId : `${writeId}-${at}`, ...(!isHalfDone && { context }) };
        await keys.write({ bucket, key, ...version, ...causality });
      }
    return 'reverted';
  };
  const revertGroup = async (group: readonly WriteEntry[], areFilesDue = false): Promise<void> => {
    await giveWay();
    job.signal.throwIfAborted();
    const attempts = group.map(async (entry): Promise<Result | []> => {
      const result = await revert(entry, areFilesDue)
        .then((whole) => (whole === 'kept' ? revertFields(ports.engine, keys, entry) : whole))
        .catch((error: unknown) => ({ ...(entry.merge && { bucket: entry.bucket }), key: entry.key, error }));
      if (result === 'reverted') reverted.add(keyId(entry));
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
  // Files and columns come last, because only the records that remain can need them.
  while (addedFiles.length > 0) await revertGroup(addedFiles.splice(0, UNSIZED_KEYS), true);
  const isLater = (name: KeyName, writtenAt: number): boolean =>
    writtenAt >= job.startedAt && !reverted.has(keyId(name));
  for (const entry of schemas.toReversed()) await revertColumns(ports.engine, entry, isLater);
}

/** Reverts the fields of a record that still have the values which the job gave them. */
async function revertFields(engine: Engine, keys: BulkAccess, entry: WriteEntry): Promise<Result> {
  const { bucket, key, fields } = entry;
  if (fields === undefined) return 'kept';
  const { siblings, context } = await withCounts(engine, entry, await keys.read({ bucket, key }));
  const before = recordOf(versionsBefore(entry));
  const now = recordOf(siblings);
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
  isLater: (name: KeyName, writtenAt: number) => boolean,
): Promise<void> {
  const { columns, views } = await readSchema(engine, bucket);
  const isAdded = (item: unknown): boolean =>
    [...added.columns, ...added.views].some((one) => isDeepStrictEqual(one, item));
  const own = columns.filter(isAdded).map(({ field }) => field);
  const changed = replaced.map(({ field }) => field).filter((field) => own.includes(field));
  const reliedOn = await storedFields(engine, bucket, changed, (key, at) => isLater({ bucket, key }, at));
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
  const needed = await storedFields(engine, bucket, unusedBefore);
  const changes = [
    ...views.filter(isAdded).map(({ id }) => ({ view: id, remove: true }) as const),
    ...fields.filter((field) => !needed.has(field)).map((field) => ({ column: field, remove: true }) as const),
  ];
  if (changes.length > 0) await changeSchema(engine, bucket, changes);
}
