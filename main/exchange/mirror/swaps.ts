/**
 * Changes files on disk without overwriting anything:
 *
 *     stage the new file ─► journal ─► check the old file ─► move it aside ─► place the new file ─► sync ─► journal
 *
 * Placing fails if a save has created the path meanwhile. A save that reaches the old file is found in the file aside,
 * which keeps its entry. A creation has no old file, a removal has no new one, and a rename places the old file.
 */
import { createHash } from 'node:crypto';
import { asLastChanged } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { isLocked } from '../../base/disk/program-files.ts';
import { hashed, hashOfChunks } from '../../base/formats/content-hash.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { t } from '../../shared/messages/mirror.ts';
import { findFetchedSideFiles } from './databases/side-files.ts';
import type { Change, Entry, Swap } from './ledger.ts';
import { isWriterReleased, mayBeLoaded, requireUnused } from './locks.ts';
import { parentPathOf } from './names.ts';
import type { Stat } from './ports.ts';
import { unlinked } from './records.ts';
import { hasReusedPath } from './reused-paths.ts';
import { contentSizeAndType, type Version } from './versions.ts';
import { markerPath, type Staged, type Workspace } from './workspace.ts';

interface Outcome {
  isAside: boolean;
  isPlaced: boolean;
  /** A save took the path while it had no file. That save continues the old version. */
  isOvertaken?: boolean;
}

const STAGED = 'new-';
const ASIDE = 'old-';

/** Writes a version into the marker folder, unless an earlier attempt has left it there. */
export async function stageMirrorFile(
  space: Workspace,
  version: Version,
  file: Omit<Entry, 'hash' | 'stamp' | 'id' | 'size' | 'contentType'>,
  old: Entry | undefined,
): Promise<Staged> {
  const { disk, team, ledger } = space;
  // A conflict copy may become the main file.
  const { releasedLocks } = old ?? ledger.of(file.key)[0] ?? {};
  const next = { ...file, isFetched: true, releasedLocks } as const;
  const kept = space.staged.get(next.key)?.find((swap) => swap.next?.base === next.base);
  const stat = kept && (await disk.stat(stagedPathOf(space, kept)));
  if (kept?.next !== undefined && stat !== undefined && stat.modified === kept.modified)
    return {
      ...kept,
      old,
      next: { ...next, ...contentSizeAndType(version), hash: kept.next.hash, stamp: '', id: stat.id },
    };
  const name = space.newId();
  const path = pathIn(space, STAGED + name);
  const manifest = decodeManifest(version.value, version.contentType);
  const hash = createHash('sha256');
  const chunks = hashed(manifest === undefined ? [version.value] : team.files.read(manifest), hash);
  const modifiedMs = old === undefined && ledger.settings.keepDates ? asLastChanged(version).writtenAt : undefined;
  if (manifest === undefined) await disk.create(path, chunks, next.path, modifiedMs);
  else
    await space.downloads.take(async () => {
      if (manifest.size > (await disk.roomBytes())) throw new ApiError('STORE_READ_ONLY', t.phrase('noRoom'));
      await disk.create(path, chunks, next.path, modifiedMs);
    });
  const { id = '', modified = '' } = (await disk.stat(path)) ?? {};
  return {
    name,
    old,
    modified,
    next: { ...next, ...contentSizeAndType(version), hash: hash.digest('base64url'), stamp: '', id },
  };
}

export function stagedPathOf(space: Workspace, { name }: Swap): string {
  return pathIn(space, STAGED + name);
}

/** Performs the swaps of each key in order, and skips the rest of a key's swaps after one that did not succeed. */
export async function perform(space: Workspace, given: ReadonlyMap<string, readonly Staged[]>): Promise<void> {
  const plans = new Map<string, readonly Staged[]>();
  for (const [key, swaps] of given) plans.set(key, [...(await planSideFileRemovals(space, swaps)), ...swaps]);
  const all = [...plans.values()].flat();
  await space.ledger.commit({ begun: all });
  const changes: Change[] = [];
  for (const [key, swaps] of plans) {
    let isOn = true;
    space.staged.delete(key);
    for (const [at, swap] of swaps.entries()) {
      const outcome: Outcome = { isAside: false, isPlaced: false };
      if (isOn) {
        await run(space, swap, outcome).catch((error: unknown) => {
          space.unfetched.add(key, error);
          // A second attempt with the same name would overwrite the file aside.
          if (!outcome.isAside) space.staged.set(key, swaps.slice(at));
        });
        isOn = swap.next === undefined ? outcome.isAside : outcome.isPlaced;
      }
      if (!isOn) fetchAgain(space, swap);
      changes.push(await computeSwapChange(space, swap, outcome));
    }
  }
  await finish(space, all, changes);
}

/** Ends the swaps that a crash or an error has interrupted, by what is on the disk. */
export async function recoverSwaps(space: Workspace): Promise<void> {
  const { disk, ledger } = space;
  const { swaps } = ledger;
  const changes: Change[] = [];
  for (const swap of swaps) {
    const { name } = swap;
    const isPlaced = await wasPlaced(space, swap);
    const isAside = (await disk.stat(pathIn(space, ASIDE + name))) !== undefined || (isPlaced && isRename(swap));
    changes.push(await computeSwapChange(space, swap, { isAside, isPlaced }));
    fetchAgain(space, swap);
  }
  await finish(space, swaps, changes);
}

/** Deletes the staged files that no swap waits for. Returns false if one of them is locked. */
export async function removeStaged(space: Workspace): Promise<boolean> {
  let isDone = true;
  const kept = new Set([...space.staged.values()].flat().map(({ name }) => STAGED + name));
  for (const name of await space.disk.list(markerPath(space.ledger.settings.marker)))
    if (name.startsWith(STAGED) && !kept.has(name) && !(await removeUnlessLocked(space, pathIn(space, name))))
      isDone = false;
  return isDone;
}

/** Moves a file into the marker folder, where `removeStaged` deletes it. Returns its new path. */
export async function discard(space: Workspace, path: string): Promise<string> {
  const discarded = pathIn(space, STAGED + space.newId());
  await space.disk.rename(path, discarded);
  space.tree.note(path, undefined);
  return discarded;
}

/** Returns false if another program has the file open. */
export async function removeUnlessLocked({ disk }: Workspace, path: string): Promise<boolean> {
  try {
    await disk.remove(path);
    return true;
  } catch (error) {
    if (isLocked(error)) return false;
    throw error;
  }
}

async function planSideFileRemovals(space: Workspace, swaps: readonly Swap[]): Promise<readonly Swap[]> {
  const sides: Entry[] = [];
  for (const path of new Set(swaps.flatMap(({ old, next }) => [old?.path ?? [], next?.path ?? []].flat())))
    sides.push(...(await findFetchedSideFiles(space, path)));
  for (const { key } of sides) space.changed.add(key);
  return sides.map((old) => ({ name: space.newId(), old }));
}

/** A file that was placed and then replaced counts as not placed. Its successor is then a new file. */
async function wasPlaced(space: Workspace, swap: Swap): Promise<boolean> {
  const { disk } = space;
  const { name, old, next } = swap;
  const stat = next && (await disk.stat(next.path));
  if (next === undefined || stat?.kind !== 'file') return false;
  if (stat.id === next.id) return true;
  // FAT and some network drives give a renamed file another id.
  const sources = old && isRename(swap) ? [old.path, pathIn(space, ASIDE + name)] : [pathIn(space, STAGED + name)];
  for (const source of sources) if ((await disk.stat(source)) !== undefined) return false;
  return stat.size === next.size && (await hashOfChunks(disk.read(next.path))) === next.hash;
}

async function run(space: Workspace, swap: Staged, outcome: Outcome): Promise<void> {
  const { disk } = space;
  const { name, old, next, beside } = swap;
  const aside = pathIn(space, ASIDE + name);
  if (next !== undefined) await makeParents(space, next.path);
  await requireUnused(space, old?.path, next?.path);
  if (beside !== undefined && (await disk.statNow(beside.path))?.stamp !== beside.stamp) return;
  if (old !== undefined) {
    if ((await disk.statNow(old.path))?.stamp !== old.stamp) return;
    await disk.rename(old.path, aside);
    outcome.isAside = true;
  }
  if (next === undefined) return;
  outcome.isPlaced = await disk.place(isRename(swap) ? aside : pathIn(space, STAGED + name), next.path);
  outcome.isOvertaken = !outcome.isPlaced && next.path === old?.path;
}

async function computeSwapChange(
  space: Workspace,
  swap: Staged,
  { isAside, isPlaced, isOvertaken }: Outcome,
): Promise<Change> {
  const { name, old, next } = swap;
  const drop: string[] = [];
  const set: Entry[] = [];
  if (old !== undefined) {
    await look(space, old.path, swap);
    if (isAside && isOvertaken !== true) drop.push(old.path);
    if (isAside && !(isPlaced && isRename(swap)))
      set.push({ ...old, path: pathIn(space, ASIDE + name), role: 'aside', stamp: '', hasReusedPath: undefined });
  }
  if (next !== undefined && isPlaced) set.push(await placedEntry(space, swap, next));
  else if (next !== undefined) await look(space, next.path, swap);
  const hasLeft = old !== undefined && old.path !== next?.path && isAside;
  return { ...(hasLeft && (await vacatedPath(space, old, next))), drop, set, ended: [swap] };
}

async function placedEntry(space: Workspace, swap: Staged, next: Entry): Promise<Entry> {
  const { old, modified } = swap;
  const hasLock = (await mayBeLoaded(space, next.path, next)) || (old !== undefined && isWriterReleased(old));
  const stat = await look(space, next.path, swap);
  const isIntact = stat?.size === next.size && stat.modified === modified && stat.id === next.id;
  return {
    ...next,
    stamp: isIntact ? stat.stamp : '',
    isUnseen: old?.isUnseen ?? (hasLock || (await wasSavedOver(space, next, stat, modified)) || undefined),
    hasReusedPath: (await hasReusedPath(space, old, next)) || undefined,
  };
}

async function vacatedPath(space: Workspace, old: Entry, next: Entry | undefined): Promise<Change> {
  const wasLocked = next !== undefined && (isWriterReleased(old) || (await mayBeLoaded(space, old.path, old)));
  return unlinked(space, old, next?.key, wasLocked || undefined);
}

/** A program that has saved a placed file before the mirror looked for its lock may have closed it already. */
async function wasSavedOver({ disk }: Workspace, next: Entry, stat?: Stat, modified?: string): Promise<boolean> {
  if (stat === undefined || stat.modified === modified) return false;
  return (await hashOfChunks(disk.read(next.path)).catch(() => undefined)) !== next.hash;
}

/** Without the sync, a power failure could bring back an old file, which would look like a save. */
async function finish(space: Workspace, swaps: readonly Staged[], changes: readonly Change[]): Promise<void> {
  if (swaps.length === 0) return;
  const { disk, ledger, tree } = space;
  const folders = new Set([markerPath(ledger.settings.marker), '']);
  for (const { old, next } of swaps)
    for (const entry of [old, next])
      for (let at = parentPathOf(entry?.path ?? ''); at !== ''; at = parentPathOf(at)) folders.add(at);
  for (const folder of folders) await disk.syncFolder(folder);
  await ledger.commit(...changes);
  for (const { old, vacated = 0 } of swaps) {
    let at = parentPathOf(old?.path ?? '');
    for (let left = vacated; left > 0 && at !== '' && (await disk.removeFolder(at)); left -= 1) {
      tree.note(at, undefined);
      at = parentPathOf(at);
    }
  }
}

/** Refuses to pass through a link, or through a name that no listing has, such as Windows' `GIT~1` for `.git`. */
async function makeParents(space: Workspace, path: string): Promise<void> {
  const folder = parentPathOf(path);
  if (folder === '') return;
  await makeParents(space, folder);
  let stat = await space.disk.stat(folder);
  if (stat === undefined) {
    await space.disk.makeFolder(folder);
    stat = await space.disk.stat(folder);
    space.tree.note(folder, stat);
    // The scan starts watching the new folder.
    space.tree.touch(folder);
  }
  if (stat?.kind === 'folder' && space.tree.found.has(folder)) return;
  space.tree.touch(folder);
  throw new ApiError('BAD_REQUEST', t.phrase('notAFolder', { dir: folder }));
}

/** Records what is at a path. A file other than the expected ones may have another spelling, so it causes a scan. */
async function look({ disk, tree }: Workspace, path: string, { old, next }: Swap): Promise<Stat | undefined> {
  const stat = await disk.statNow(path).catch(() => undefined);
  tree.note(path, stat);
  if (stat !== undefined && stat.id !== old?.id && stat.id !== next?.id) tree.touch();
  return stat;
}

function fetchAgain({ changed }: Workspace, { old, next }: Swap): void {
  for (const entry of [old, next]) if (entry !== undefined) changed.add(entry.key);
}

function isRename({ old, next }: Swap): boolean {
  return old !== undefined && old.id === next?.id && old.hash === next.hash;
}

function pathIn({ ledger }: Workspace, name: string): string {
  return `${markerPath(ledger.settings.marker)}/${name}`;
}
