/** Decides whether a program on this computer has a file open. The mirror neither replaces, moves nor deletes such a file. */
import { isLockFile, lockNamesOf } from '../../base/disk/program-files.ts';
import { groupBy } from '../../shared/group-by.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { findDatabaseOf, isDatabaseInUse } from './databases/side-files.ts';
import type { Entry } from './ledger.ts';
import { baseNameOf } from './names.ts';
import type { Stat } from './ports.ts';
import { InUseError } from './problems.ts';
import { isFetched, statOwnFile, type Workspace } from './workspace.ts';

interface Lock {
  readonly path: string;
  readonly stat: Stat;
}

/** Why the path must stay as it is. A lock without its document holds nothing, but a database's log does. */
export async function findUse(space: Workspace, path: string): Promise<InUseError | undefined> {
  if (await isDatabaseInUse(space, (await findDatabaseOf(space, path)) ?? path))
    return new InUseError(path, 'databaseInUse');
  const entry = space.ledger.at(path);
  const isLocked = entry !== undefined && (await locksHolding(space, path)).some((lock) => holds(space, lock, entry));
  return isLocked ? new InUseError(path, 'inUse') : undefined;
}

/** @throws InUseError */
export async function requireUnused(space: Workspace, ...paths: readonly (string | undefined)[]): Promise<void> {
  for (const path of new Set(paths)) {
    const use = path === undefined ? undefined : await findUse(space, path);
    if (use !== undefined) throw use;
  }
}

/** The lock files that programs have put beside a path, including released ones. */
export function findLocks(space: Workspace, document: string): Promise<readonly Lock[]> {
  return statLocks(space, lockPathsOf(document));
}

/** A lock file that is shared with the team holds itself. Otherwise a teammate's change of it would release its file. */
function locksHolding(space: Workspace, path: string): Promise<readonly Lock[]> {
  return statLocks(space, isLockFile(path) ? [path] : lockPathsOf(path));
}

async function statLocks(space: Workspace, paths: readonly string[]): Promise<readonly Lock[]> {
  const locks = paths.map(async (path) => {
    const stat = await statOwnFile(space, path);
    return stat === undefined ? [] : [{ path, stat }];
  });
  return (await Promise.all(locks)).flat();
}

/** Releases the locks for which one file, or any file, waits. Returns false if there are none. */
export async function releaseLocks(space: Workspace, only?: string): Promise<boolean> {
  const set: Entry[] = [];
  for (const { use } of space.unfetched.all.values()) {
    const entry = use?.isReleasable ? space.ledger.at(use.path) : undefined;
    if (entry !== undefined && (only === undefined || only.normalize() === entry.path.normalize()))
      set.push({ ...entry, releasedLocks: (await locksHolding(space, entry.path)).map(idOf) });
  }
  await space.ledger.commit({ set });
  return set.length > 0;
}

/** Ends the waiting of the keys whose files were closed or released. */
export async function retryClosed(space: Workspace): Promise<void> {
  for (const [key, { use }] of space.unfetched.all)
    if (use !== undefined && (await findUse(space, use.path).catch(() => undefined)) === undefined)
      space.unfetched.retryNow(key);
}

/** The keys whose files the last scan has found locked. A shortened lock name that fits two files names neither. */
export function lockedKeys(space: Workspace): readonly string[] {
  const { ledger, tree } = space;
  if (tree.locks.size === 0) return [];
  const folders = new Set([...tree.locks.keys()].map(folderOf));
  const matches = ledger.entries
    .filter(({ path }) => folders.has(folderOf(path)))
    .flatMap((entry) =>
      lockPathsOf(entry.path).flatMap((path) => {
        const stat = tree.locks.get(path);
        return stat === undefined || isFetched(ledger.at(path), stat) ? [] : { entry, path, stat };
      }),
    );
  const certain = [...groupBy(matches, ({ path }) => path).values()].filter((same) => same.length === 1).flat();
  return [...new Set(certain.filter((lock) => holds(space, lock, lock.entry)).map(({ entry }) => entry.key))];
}

function holds({ disk }: Workspace, lock: Lock, { releasedLocks = [] }: Entry): boolean {
  return lock.stat.modifiedMs >= disk.bootedAtMs() && !releasedLocks.includes(idOf(lock));
}

/** A program that writes its lock again holds the file again. */
function idOf({ path, stat }: Lock): string {
  return `${stat.modified} ${path}`;
}

function lockPathsOf(path: string): readonly string[] {
  return lockNamesOf(baseNameOf(path)).map((name) => folderOf(path) + name);
}
