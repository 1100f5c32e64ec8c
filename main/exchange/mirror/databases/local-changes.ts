/** Interprets the changes that SQLite makes to a database's files on this disk. */
import { hashOfChunks } from '../../../base/formats/content-hash.ts';
import type { Entry } from '../ledger.ts';
import { isStored, type Workspace } from '../workspace.ts';
import { databaseNameOf, findDatabaseOf, isDatabaseInUse, isPairedType, pairedType } from './side-files.ts';

/** Whether the file has its version plus a teammate's log, and nothing else. */
export function isCheckpointed({ checkpoint, hash }: Entry): boolean {
  return checkpoint?.hash === hash;
}

/** Such a database is fetched again, because the teammate's next log needs it without the last one. */
export function hasOutdatedLog(entry: Entry): boolean {
  return isCheckpointed(entry) && entry.checkpoint?.wal === undefined;
}

/** A reader moves a teammate's log into the database. That is neither a save nor a deletion. */
export async function noteCheckpoints(space: Workspace, missing: readonly Entry[]): Promise<void> {
  const { disk, ledger, changed } = space;
  for (const [wal, database] of await databasesOf(space, missing)) {
    const { checkpoint, path } = database;
    if (checkpoint?.wal !== wal.base || isCheckpointed(database)) continue;
    const hash = await hashOfChunks(disk.read(path)).catch(() => undefined);
    if (hash !== checkpoint.hash) continue;
    await ledger.commit({ drop: [wal.path], set: [{ ...database, hash, stamp: '' }] });
    changed.add(wal.key);
  }
}

/** The database of each side file among `entries`, if that is still on the disk. */
export async function databasesOf(space: Workspace, entries: readonly Entry[]): Promise<ReadonlyMap<Entry, Entry>> {
  const databases = new Map<Entry, Entry>();
  for (const side of entries.filter(({ path }) => databaseNameOf(path) !== undefined)) {
    const database = space.ledger.at((await findDatabaseOf(space, side.path).catch(() => undefined)) ?? '');
    if (database !== undefined && space.tree.found.has(database.path)) databases.set(side, database);
  }
  return databases;
}

/**
 * Marks the files that must be stored again, so that this disk's side files name a database that the team has.
 * @returns true if there are any.
 */
export async function renewPairs(space: Workspace): Promise<boolean> {
  const own = space.ledger.entries.filter(
    ({ isFetched, contentType, size, path }) =>
      isPairedType(contentType) && !isFetched && size > 0 && !path.endsWith('-shm'),
  );
  const outdated: Entry[] = [];
  for (const [side, database] of await databasesOf(space, own)) {
    if (!isStored(space, side) || !isStored(space, database) || !(await isDatabaseInUse(space, database.path)))
      continue;
    if (isCheckpointed(database)) outdated.push(database);
    else if (side.contentType !== pairedType(database.hash, side.hash)) outdated.push(side);
  }
  await space.ledger.commit({ set: outdated.map((entry) => ({ ...entry, hash: '', stamp: '' })) });
  return outdated.length > 0;
}
