/**
 * Compares the part files with the rows. It removes orphans, which a crash leaves between writing a file and committing
 * its pointer, and reports missing files, as in a backup that was copied while the member ran.
 *
 * The sweep only nominates files. The batch builder decides, in sequence with all other commits.
 */
import type { MemberId } from '../../p2p/types.ts';
import { filesRange, objectKey, parseObjectKey } from '../base/keyspace.ts';
import { NO_ROW } from '../level/purge.ts';
import { fileOwner, referencesOf } from './file-rows.ts';
import type { MaintainedStore, Pause } from './maintained-store.ts';
import { FOLDERS, partFolderName } from './part-files.ts';

const FILES_PER_STEP = 64;

interface Found {
  readonly name: string;
  /** The file's `f` row, if it is intact. */
  readonly row: Buffer | undefined;
  readonly exists: boolean;
}

export async function sweep(store: MaintainedStore, pause: Pause): Promise<void> {
  const { database, files } = store.rows;
  if (!files.hasFolder && (await database.nextKey(filesRange(''))) === undefined) return;
  // A refused batch may be in LevelDB's log. This commit fails until a reopen has made its pointers visible.
  await store.commitRow(NO_ROW);
  let hasLost = false;
  for (let folder = 0; folder < FOLDERS; folder += 1) {
    const found = await listFilesWithRows(store, partFolderName(folder));
    for (let at = 0; at < found.length; at += FILES_PER_STEP) {
      const targets = await store.hintTargets();
      for (const file of found.slice(at, at + FILES_PER_STEP)) if (await check(store, file, targets)) hasLost = true;
      await pause();
    }
  }
  if (hasLost) store.reportLoss();
}

/** Reads the rows first, so that the file of each row was written before the folder is listed. */
async function listFilesWithRows(
  { rows: { database, files } }: MaintainedStore,
  folder: string,
): Promise<readonly Found[]> {
  const rows = new Map(
    await database.collect(filesRange(folder), Infinity, (key, row) => [key.toString('latin1', 1), row] as const),
  );
  const names = new Set(await files.list(folder));
  return [...new Set([...rows.keys(), ...names])].map((name) => ({
    name,
    row: rows.get(name),
    exists: names.has(name),
  }));
}

/** Returns true if an object's file is missing, and that was not known. */
async function check(
  store: MaintainedStore,
  { name, row, exists }: Found,
  targets: readonly MemberId[],
): Promise<boolean> {
  const { database, files } = store.rows;
  if (files.isBusy(name)) return false;
  const ref = row === undefined ? parseObjectKey(await files.readPartOwner(name)) : fileOwner(row);
  if (ref === undefined) {
    await files.remove([name]);
    return false;
  }
  await database.ready();
  const { pointers } = referencesOf(ref, targets, (key) => database.find(key));
  if (row === undefined || !pointers.has(name)) {
    await store.commit({ kind: 'sweep', from: { ref }, name });
    return false;
  }
  return !exists && !files.isDamaged(name) && (await store.rows.find(objectKey(ref), ref)) === 'damaged';
}
