/**
 * Deletes the leftovers of closed databases for which a change waits, as SQLite's last connection would have:
 *
 *     examine the log ─► ask the system ─► same stamps ─► move the files away ─► still unlocked ─► delete their keys
 *
 * A connection that starts after the answer resets the index, which changes its stamp. One in exclusive locking mode
 * has no index. It locks the database before it opens the log, so the last check finds it, and the files return.
 */
import { push } from '../push.ts';
import { discard } from '../swaps.ts';
import { isStored, type Workspace } from '../workspace.ts';
import { findConnection, findLeftovers, type Leftovers } from './leftovers.ts';
import { findDatabaseOf } from './side-files.ts';

/** Cleans up the databases whose locks are known to be free. It must precede the pass's other questions to the system. */
export async function cleanUpUnlocked(space: Workspace): Promise<void> {
  for (const [leftovers, keys] of await findWaiting(space, (key) => !space.unfetched.isWaiting(key)))
    if ((await findConnection(space, leftovers).catch(() => 'held')) === 'free') await remove(space, leftovers, keys);
}

/** Cleans up one database, or all, unless a connection is visible. Returns false if there is none to clean up. */
export async function releaseDatabases(space: Workspace, only?: string): Promise<boolean> {
  const { ledger } = space;
  const isNamed = (_: string, path: string): boolean => only === undefined || only.normalize() === path.normalize();
  let isReleased = false;
  for (const [leftovers, keys] of await findWaiting(space, isNamed)) {
    const connection = await findConnection(space, leftovers);
    if (connection === 'held' || !(await remove(space, leftovers, keys))) continue;
    isReleased = true;
    const entry = ledger.at(leftovers.database);
    if (connection === 'unknown' && entry !== undefined) await ledger.commit({ set: [{ ...entry, isUnseen: true }] });
  }
  return isReleased;
}

/** The leftovers for which keys wait, with those keys. The team keeps a log until it has the log's rows. */
async function findWaiting(
  space: Workspace,
  isWanted: (key: string, path: string) => boolean,
): Promise<ReadonlyMap<Leftovers, readonly string[]>> {
  const byDatabase = new Map<string, string[]>();
  for (const [key, { use }] of space.unfetched.all) {
    if (use?.isDatabase !== true || !isWanted(key, use.path)) continue;
    const database = (await findDatabaseOf(space, use.path).catch(() => undefined)) ?? use.path;
    byDatabase.getOrInsert(database, []).push(key);
  }
  const waiting = new Map<Leftovers, readonly string[]>();
  for (const [database, keys] of byDatabase) {
    const entry = space.ledger.at(database);
    if (entry !== undefined && !isStored(space, entry)) continue;
    const leftovers = await findLeftovers(space, database).catch(() => undefined);
    if (leftovers === undefined || leftovers.own.length === 0) continue;
    if (leftovers.stats.get(database)?.stamp === entry?.stamp) waiting.set(leftovers, keys);
  }
  return waiting;
}

/** Returns false if the side files stay. */
async function remove(space: Workspace, leftovers: Leftovers, keys: readonly string[]): Promise<boolean> {
  const { disk, ledger, tree, unfetched } = space;
  const moved = new Map<string, string>();
  // Windows refuses the move while a connection is open.
  if (!(await moveIfUnused(space, leftovers, moved).catch(() => false))) {
    for (const [side, discarded] of moved) {
      await disk.place(discarded, side);
      tree.note(side, await disk.statNow(side));
    }
    return false;
  }
  const stored = leftovers.own.flatMap((path) => ledger.at(path) ?? []).filter(({ pending }) => pending === undefined);
  await push(
    space,
    stored.map((entry) => ({ entry, stat: undefined })),
  );
  for (const key of keys) unfetched.retryNow(key);
  return true;
}

/**
 * Discards the side files. Returns false if a connection may have opened one of them.
 * @param moved Receives the new path of each discarded file.
 */
async function moveIfUnused(space: Workspace, leftovers: Leftovers, moved: Map<string, string>): Promise<boolean> {
  const { disk, openFiles } = space;
  const { database, stats, own } = leftovers;
  for (const side of own) {
    for (const [path, stat] of stats)
      if ((await disk.statNow(path))?.stamp !== (moved.has(path) ? undefined : stat?.stamp)) return false;
    moved.set(side, await discard(space, side));
  }
  if ((await (await openFiles.get())?.recordLocksOn(database)) === 'held') return false;
  for (const [side, discarded] of moved) {
    const [before, now] = [stats.get(side), await disk.statNow(discarded)];
    if (now?.size !== before?.size || now?.modified !== before?.modified) return false;
  }
  return true;
}
