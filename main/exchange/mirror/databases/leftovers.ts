/** Recognizes side files without rows, which a read-only connection or a persistent WAL leaves after it has closed. */
import type { RecordLocks, Stat } from '../ports.ts';
import { statOwnFile, type Workspace } from '../workspace.ts';
import { isCopiedToDatabase } from './checkpoint.ts';
import { hasHotJournal } from './side-files.ts';

export interface Leftovers {
  readonly database: string;
  /** The database, its log and its index, as they were when the log was examined. */
  readonly stats: ReadonlyMap<string, Stat | undefined>;
  /** The index and the log, unless the mirror has written them. */
  readonly own: readonly string[];
}

/** Returns `undefined` if a log or a hot journal of this disk may have rows that the database lacks. */
export async function findLeftovers(space: Workspace, database: string): Promise<Leftovers | undefined> {
  const { disk } = space;
  const [shm, wal] = [`${database}-shm`, `${database}-wal`];
  const stats = new Map<string, Stat | undefined>();
  for (const path of [database, shm, wal]) stats.set(path, await disk.statNow(path));
  if (await hasHotJournal(space, database)) return undefined;
  const own: string[] = [];
  for (const path of [shm, wal]) if ((await statOwnFile(space, path)) !== undefined) own.push(path);
  const size = own.includes(wal) ? (stats.get(wal)?.size ?? 0) : 0;
  const main = { path: database, size: stats.get(database)?.size ?? 0 };
  const hasRows = size > 0 && !(await isCopiedToDatabase(disk, main, { path: wal, size }));
  return hasRows ? undefined : { database, stats, own };
}

/** `held` if a connection has the files, or the system has not answered. `free` only if SQLite's locks prove it. */
export async function findConnection({ openFiles }: Workspace, { stats }: Leftovers): Promise<RecordLocks> {
  const open = await openFiles.get();
  if (open === undefined) return 'held';
  let state: RecordLocks = 'free';
  for (const [path, stat] of stats) {
    if (stat === undefined) continue;
    const locks = await open.recordLocksOn(path);
    if (locks === 'held' || (await open.accessTo(path)) !== undefined) return 'held';
    if (locks === 'unknown') state = locks;
  }
  return state;
}
