/** Links a file that must not be shared to a key that already has its content. */
import { hashOfChunks } from '../../base/formats/content-hash.ts';
import type { Stat } from './ports.ts';
import { newEntry } from './push.ts';
import { contentSizeAndType, fileMatchesVersion, isVersion, mirrorFileOriginOf } from './versions.ts';
import type { Workspace } from './workspace.ts';

/** Returns false if they differ, or cannot be compared. */
export async function linkIfEqual(space: Workspace, key: string, path: string, stat?: Stat): Promise<boolean> {
  const { bucket, disk, team, ledger, changed } = space;
  if (stat?.kind !== 'file' || ledger.of(key).length > 0) return false;
  const read = await team.moves.read({ bucket, key }).catch(() => undefined);
  const hash = await hashOfChunks(disk.read(path)).catch(() => undefined);
  if (read === undefined || hash === undefined) return false;
  const { stamp, id, size } = stat;
  const file = { ...newEntry(path, key), hash, stamp, id, size };
  for (const version of read.siblings.filter(isVersion)) {
    if (!(await fileMatchesVersion(disk, file, version).catch(() => false))) continue;
    await ledger.commit({ set: [{ ...file, ...mirrorFileOriginOf(read, [version]), ...contentSizeAndType(version) }] });
    changed.add(key);
    return true;
  }
  return false;
}
