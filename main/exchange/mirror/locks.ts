/** Decides whether a program on this computer has a file open. The mirror neither replaces, moves nor deletes such a file. */
import { unless } from '../../base/disk/local-file.ts';
import { hasRandomLockName, isLockFile, lockNamesOf } from '../../base/disk/lock-names.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { findConnection, findLeftovers } from './databases/leftovers.ts';
import { findDatabaseOf, isDatabaseInUse } from './databases/side-files.ts';
import type { Entry } from './ledger.ts';
import { baseNameOf, parentPathOf } from './names.ts';
import type { Stat } from './ports.ts';
import { InUseError } from './problems.ts';
import { isFetched, statOwnFile, type Workspace } from './workspace.ts';

interface Lock {
  readonly path: string;
  readonly stat: Stat;
}

const DATABASE_USES = { held: 'connection', free: 'unlockedLeftovers', unknown: 'leftovers' } as const;

/** Why the path must stay as it is. A lock without its document holds nothing, but a database's log does. */
export async function findUse(space: Workspace, path: string): Promise<InUseError | undefined> {
  const use = await findUseByFiles(space, path);
  if (use !== undefined) return use.isDatabase ? describeDatabaseUse(space, path) : use;
  const entry = space.ledger.at(path);
  if (entry === undefined) return undefined;
  if (!isWriterReleased(entry) && (await hasWriter(space, entry))) return new InUseError(path, 'writer');
  // The system may have taken seconds to answer.
  return findUseByFiles(space, path);
}

/** @throws InUseError */
export async function requireUnused(space: Workspace, ...paths: readonly (string | undefined)[]): Promise<void> {
  for (const path of new Set(paths)) {
    const use = path === undefined ? undefined : await findUse(space, path);
    if (use !== undefined) throw use;
  }
}

/** Whether a lock, even a released one, shows that a program may have loaded the file. A stale lock does not. */
export async function mayBeLoaded(space: Workspace, path: string, entry: Entry): Promise<boolean> {
  const locks = await findLocks(space, path);
  return locks.some((lock) => entry.releasedLocks?.includes(staleIdOf(lock)) !== true);
}

/** Whether a user has let the mirror change this content of the file although a process has it open for writing. */
export function isWriterReleased(entry: Entry): boolean {
  return entry.releasedLocks?.includes(writerIdOf(entry)) === true;
}

/** The entry of a file that was saved. A lock that predates the boot and has outlasted the save belongs to no program. */
export function withStaleLocks(space: Workspace, entry: Entry): Entry {
  const stale = scannedLocks(space, entry.path).filter((lock) => predatesBoot(space, lock));
  if (stale.length === 0) return entry;
  return { ...entry, releasedLocks: [...new Set([...(entry.releasedLocks ?? []), ...stale.map(staleIdOf)])] };
}

/** Releases the locks and writers for which one file, or any file, waits. Returns false if there are none. */
export async function releaseLocks(space: Workspace, only?: string): Promise<boolean> {
  const set: Entry[] = [];
  for (const { use } of space.unfetched.all.values()) {
    const entry = use?.isDatabase === false ? space.ledger.at(use.path) : undefined;
    if (entry === undefined || (only !== undefined && only.normalize() !== entry.path.normalize())) continue;
    const locks = await locksHolding(space, entry.path);
    const stale = locks.map(staleIdOf).filter((id) => entry.releasedLocks?.includes(id));
    const writer = (await hasWriter(space, entry)) ? [writerIdOf(entry)] : [];
    set.push({ ...entry, releasedLocks: [...locks.map(idOf), ...stale, ...writer] });
  }
  await space.ledger.commit({ set });
  for (const [key, { use }] of space.unfetched.all)
    if (set.some(({ path }) => path === use?.path)) space.unfetched.retryNow(key);
  return set.length > 0;
}

/** Ends the waiting of the keys whose lock files or side files have gone. It asks the system nothing. */
export async function retryClosed(space: Workspace): Promise<void> {
  for (const [key, { use }] of space.unfetched.all) {
    if (use === undefined || use.reason === 'writer') continue;
    if ((await findUseByFiles(space, use.path).catch(() => undefined)) === undefined) space.unfetched.retryNow(key);
  }
}

/** The keys whose files the last scan has found locked. A shortened lock name that fits two files names neither. */
export function lockedKeys(space: Workspace): readonly string[] {
  const { ledger, tree } = space;
  if (tree.locks.size === 0) return [];
  const folders = new Set([...tree.locks.keys()].map(folderOf));
  const matches = ledger.entries
    .filter(({ path }) => folders.has(folderOf(path)))
    .flatMap((entry) => scannedLocks(space, entry.path).map((lock) => ({ ...lock, entry })));
  const certain = [...Map.groupBy(matches, ({ path }) => path).values()].filter((same) => same.length === 1).flat();
  return [...new Set(certain.filter((lock) => holds(space, lock, lock.entry)).map(({ entry }) => entry.key))];
}

async function findUseByFiles(space: Workspace, path: string): Promise<InUseError | undefined> {
  if (await isDatabaseInUse(space, (await findDatabaseOf(space, path)) ?? path)) return new InUseError(path, 'log');
  const entry = space.ledger.at(path);
  const isLocked = entry !== undefined && (await locksHolding(space, path)).some((lock) => holds(space, lock, entry));
  return isLocked ? new InUseError(path, 'lock') : undefined;
}

async function describeDatabaseUse(space: Workspace, path: string): Promise<InUseError> {
  const leftovers = await findLeftovers(space, (await findDatabaseOf(space, path)) ?? path);
  return new InUseError(path, leftovers === undefined ? 'log' : DATABASE_USES[await findConnection(space, leftovers)]);
}

/** Without an answer from the system, a file waits only if it has waited before. */
async function hasWriter({ openFiles, unfetched }: Workspace, { path, key }: Entry): Promise<boolean> {
  const open = await openFiles.get();
  if (open !== undefined) return (await open.accessTo(path)) === 'write';
  const use = unfetched.all.get(key)?.use;
  return use?.reason === 'writer' && use.path === path;
}

/** A lock file that is shared with the team holds itself. Otherwise a teammate's change of it would release its file. */
async function locksHolding(space: Workspace, path: string): Promise<readonly Lock[]> {
  const own = isLockFile(path) ? await statLocks(space, [path]) : [];
  return own.length > 0 && hasDocument(space, path) ? own : findLocks(space, path);
}

/** A lock's extension may have other uses: LevelDB's tables are `.ldb` files too. */
function hasDocument({ ledger }: Workspace, lock: string): boolean {
  const folder = folderOf(lock);
  return ledger.entries.some(
    ({ path }) =>
      folderOf(path) === folder && !isLockFile(path) && lockPathsOf(path, [baseNameOf(lock)]).includes(lock),
  );
}

/** The lock files that programs have put beside a path, including released ones. */
async function findLocks(space: Workspace, document: string): Promise<readonly Lock[]> {
  const listed = hasRandomLockName(document)
    ? await space.disk.list(parentPathOf(document)).catch(unless('ENOENT', 'ENOTDIR'))
    : [];
  return statLocks(space, lockPathsOf(document, listed ?? []));
}

/** Like `findLocks`, as of the last scan. */
function scannedLocks({ ledger, tree }: Workspace, document: string): readonly Lock[] {
  const listed = hasRandomLockName(document) ? [...tree.locks.keys()].map(baseNameOf) : [];
  return lockPathsOf(document, [...new Set(listed)]).flatMap((path) => {
    const stat = tree.locks.get(path);
    return stat === undefined || isFetched(ledger.at(path), stat) ? [] : { path, stat };
  });
}

async function statLocks(space: Workspace, paths: readonly string[]): Promise<readonly Lock[]> {
  const locks = paths.map(async (path) => {
    const stat = await statOwnFile(space, path);
    return stat === undefined ? [] : [{ path, stat }];
  });
  return (await Promise.all(locks)).flat();
}

function holds(space: Workspace, lock: Lock, { releasedLocks = [] }: Entry): boolean {
  return !predatesBoot(space, lock) && !releasedLocks.includes(idOf(lock));
}

function predatesBoot({ disk }: Workspace, { stat }: Lock): boolean {
  return stat.modifiedMs < disk.bootedAtMs();
}

/** A program that writes its lock again holds the file again. */
function idOf({ path, stat }: Lock): string {
  return `${stat.modified} ${path}`;
}

function staleIdOf(lock: Lock): string {
  return `stale ${idOf(lock)}`;
}

/** A writer holds the file again once the file is saved or replaced. */
function writerIdOf({ id, hash }: Entry): string {
  return `writer ${id} ${hash}`;
}

function lockPathsOf(path: string, listed: readonly string[]): readonly string[] {
  return lockNamesOf(baseNameOf(path), listed).map((name) => folderOf(path) + name);
}
