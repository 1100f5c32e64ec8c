/**
 * An editor saves by path, and may still have the text of the record that had the path before. The first save at a
 * reused path therefore replaces no version.
 */
import { foldFileName } from '../../base/disk/paths.ts';
import type { Entry } from './ledger.ts';
import type { Workspace } from './workspace.ts';

/** Whether `next`, which was just placed instead of `old`, can receive a save that is meant for another record. */
export async function hasReusedPath(
  { disk, ledger }: Workspace,
  old: Entry | undefined,
  next: Entry,
): Promise<boolean> {
  if (next.role !== 'main') return false;
  if (old?.hasReusedPath && foldFileName(old.key) === foldFileName(next.key)) return true;
  const last = old?.path === next.path ? undefined : ledger.lastGoneFrom(next.path);
  if (last === undefined || last.hash === next.hash) return false;
  if ([old?.key, next.key].includes(last.movedTo ?? last.key)) return false;
  // The team has written the same key again, which counts as a new version. A file that loses its number does not.
  if (last.key === next.key && old?.key !== next.key) return false;
  return (await disk.stat(last.path).catch(() => null)) !== undefined;
}

/** The missing files that a save has replaced under another spelling of their reused path. Nobody has deleted them. */
export async function findDisplaced({ disk }: Workspace, missing: readonly Entry[]): Promise<readonly Entry[]> {
  const displaced: Entry[] = [];
  for (const entry of missing)
    if (entry.hasReusedPath && (await disk.stat(entry.path))?.kind === 'file') displaced.push(entry);
  return displaced;
}
