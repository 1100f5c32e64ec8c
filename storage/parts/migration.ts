/**
 * Moves the parts that earlier releases kept in LevelDB into files, a slice at a time:
 *
 *     write each file ── replace its row by a pointer ── compact the slice ── save the position
 *
 * Both forms of a row are always readable, and a repeated slice finds its pointers and only compacts. The migration may
 * therefore be killed at any step. Objects come before hints, so that a hint can share its object's file.
 */
import type { KeyRef } from '../../p2p/types.ts';
import { PARTS_BUCKET } from '../../p2p/buckets.ts';
import { StoreUnavailableError } from '../base/errors.ts';
import {
  familyRange,
  isHintKey,
  justAfter,
  type KeyRange,
  parseObjectKey,
  rowsRange,
  systemKey,
} from '../base/keyspace.ts';
import { type Database, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { NO_ROW } from '../level/purge.ts';
import { hintRef, pointerIn } from '../rows/records.ts';
import type { MaintainedStore, Pause } from './maintained-store.ts';
import { belongsInFile } from '../rows/pointer.ts';
import { place } from './staging.ts';

/** Holds the first key that has not been migrated. The row exists only while the migration is unfinished. */
const POSITION_KEY = systemKey('migration');
const [OBJECTS, HINTS, CHUNKS] = [familyRange('o'), familyRange('h'), familyRange('p')];
const SLICE_BYTES = 32 * 1024 * 1024;
const STEP_BYTES = 1024 * 1024;
const STEP_ROWS = 256;
/** The space for a slice's files and its compaction. It is below the reserve that a device keeps free. */
const FREE_BYTES_MIN = 4 * SLICE_BYTES;

interface Step {
  readonly parts: { readonly key: Buffer; readonly ref: KeyRef }[];
  bytes: number;
  /** `undefined` at the end of the range. */
  next: Buffer | undefined;
}

/** Returns the row that schedules the migration, unless the store cannot hold a part. */
export async function beginMigration(database: Database): Promise<readonly Operation[]> {
  const hasParts = (await database.nextKey(rowsRange('i', PARTS_BUCKET, ''))) !== undefined;
  if (!hasParts && (await database.nextKey(HINTS)) === undefined) return [];
  return [putOperation(POSITION_KEY, (hasParts ? OBJECTS : HINTS).gte)];
}

export async function isMigrating({ rows: { database } }: MaintainedStore): Promise<boolean> {
  await database.ready();
  return database.find(POSITION_KEY) !== undefined;
}

export async function migrate(store: MaintainedStore, pause: Pause): Promise<void> {
  const { database } = store.rows;
  await store.checkTables();
  // An empty commit removes the damaged blocks that the check has fenced, which would fail a compaction.
  await store.commitRow(NO_ROW);
  for (let from: Buffer | undefined = database.get(POSITION_KEY) ?? OBJECTS.gte; from !== undefined;) {
    const family: KeyRange = isHintKey(from) ? HINTS : OBJECTS;
    const next = await migrateSlice(store, { gte: from, lt: family.lt }, pause);
    from = next ?? (family === OBJECTS ? HINTS.gte : undefined);
    if (from === undefined) await database.compactRange(CHUNKS.gte, CHUNKS.lt);
    const row = from === undefined ? deleteOperation(POSITION_KEY) : putOperation(POSITION_KEY, from);
    await store.commitRow(row);
    await pause();
  }
}

/** Returns the first key after the slice, or `undefined` at the end of the range. */
async function migrateSlice(store: MaintainedStore, range: KeyRange, pause: Pause): Promise<Buffer | undefined> {
  if (store.freeBytes() < FREE_BYTES_MIN) throw new StoreUnavailableError('not enough disk space for a migration');
  let next: Buffer | undefined = range.gte;
  for (let bytes = 0; next !== undefined && bytes < SLICE_BYTES;) {
    const step = await nextStep(store.rows.database, { gte: next, lt: range.lt });
    for (const { key, ref } of step.parts) await move(store, key, ref);
    [next, bytes] = [step.next, bytes + step.bytes];
    await pause();
  }
  await store.rows.database.compactRange(range.gte, next ?? range.lt);
  return next;
}

async function nextStep(database: Database, range: KeyRange): Promise<Step> {
  const step: Step = { parts: [], bytes: 0, next: undefined };
  let rows = 0;
  await database.walk(range, STEP_ROWS, (key, row) => {
    const ref = row && (isHintKey(key) ? hintRef(key.toString('utf8', key.indexOf(0) + 1), row) : parseObjectKey(key));
    const pointer = row && pointerIn(key, row);
    if (ref?.bucket === PARTS_BUCKET && pointer === undefined) step.parts.push({ key, ref });
    step.bytes += pointer?.length ?? row?.length ?? 0;
    rows += 1;
    if (rows >= STEP_ROWS || step.bytes >= STEP_BYTES) step.next = justAfter(key);
    return step.next === undefined;
  });
  return step;
}

/** A damaged row stays, and its repair writes a file. */
async function move({ rows, commit }: MaintainedStore, key: Buffer, ref: KeyRef): Promise<void> {
  const found = await rows.findAgain(key, ref);
  if (typeof found !== 'object' || pointerIn(key, found.row) !== undefined || !belongsInFile(ref, found.object)) return;
  const file = await place(rows, isHintKey(key) ? 'hint' : 'object', { ref, object: found.object });
  await commit({ kind: 'move', from: { ref }, key, row: found.row, file });
}
