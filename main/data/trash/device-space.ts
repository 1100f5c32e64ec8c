/** Measures this device's data folder. */
import { lstat, readdir, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { StoreCounts } from '../../../p2p/index.ts';
import type { DeviceSpace } from '../../contract/index.ts';
import { STORE_DIR } from '../../base/device/data-dir.ts';
import { SEARCH_INDEX_DIR } from '../search/index-use.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { EDITING_DIR } from '../../shared/editing.ts';
import { sum } from '../../shared/sum.ts';

const FILES_AT_ONCE = 16;

/** @param copiedBytes The size of the local copies, which are too many to scan. */
export async function deviceSpace(
  dataDir: string,
  { fileBytes }: StoreCounts,
  copiedBytes: number,
): Promise<DeviceSpace> {
  const archived = (await readdir(dataDir)).filter((name) => name.startsWith(`${STORE_DIR}.`));
  const disk = await statfs(dataDir).catch(() => undefined);
  const bytesInAll = async (names: readonly string[]): Promise<number> =>
    sum(await mapLimit(names, 1, (name) => measureDirectoryBytes(join(dataDir, name), true)));
  return {
    records: await databaseBytes(dataDir),
    fileParts: fileBytes,
    localCopies: copiedBytes + (await bytesInAll([EDITING_DIR])),
    searchIndex: await bytesInAll([SEARCH_INDEX_DIR]),
    archives: await bytesInAll(archived),
    free: disk === undefined ? null : disk.bavail * disk.bsize,
  };
}

/** The size of LevelDB's files. File parts are in a subfolder, and the store counts them itself. */
export function databaseBytes(dataDir: string): Promise<number> {
  return measureDirectoryBytes(join(dataDir, STORE_DIR), false);
}

/** A folder or file that is missing, or disappears meanwhile, counts as empty. */
async function measureDirectoryBytes(dir: string, recursive: boolean): Promise<number> {
  // In Electron, a recursive `readdir` fails at a `*.asar` file, even with `original-fs`.
  const folders = [dir];
  let bytes = 0;
  for (const folder of folders) {
    const sizes = await mapLimit(await readdir(folder).catch(() => []), FILES_AT_ONCE, async (name) => {
      const stats = await lstat(join(folder, name)).catch(() => undefined);
      if (recursive && stats?.isDirectory() === true) folders.push(join(folder, name));
      return stats?.isFile() === true ? stats.size : 0;
    });
    bytes += sum(sizes);
  }
  return bytes;
}
