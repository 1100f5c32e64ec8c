/** Gives a rebuilt store the part files of the damaged one. Both keep them, and share them where hard links exist. */
import { constants, existsSync } from 'node:fs';
import { copyFile, link, mkdir, open } from 'node:fs/promises';
import { join } from 'node:path';
import { FOLDERS, partFolderName, PartFiles, PARTS_DIR, syncPartFolder } from './part-files.ts';

export async function linkParts(fromStore: string, toStore: string): Promise<void> {
  const [from, to] = [join(fromStore, PARTS_DIR), join(toStore, PARTS_DIR)];
  if (!existsSync(from)) return;
  const files = new PartFiles(from);
  const changed = [toStore, to];
  await mkdir(to, { mode: 0o700 });
  for (const folder of Array.from({ length: FOLDERS }, (_, number) => partFolderName(number))) {
    const names = await files.list(folder);
    if (names.length === 0) continue;
    await mkdir(join(to, folder), { mode: 0o700 });
    for (const name of names) await linkOrCopy(join(from, folder, name), join(to, folder, name));
    changed.push(join(to, folder));
  }
  if (process.platform !== 'win32') for (const path of changed) await syncPartFolder(path);
}

async function linkOrCopy(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch {
    await copyFile(from, to, constants.COPYFILE_FICLONE);
    const copy = await open(to, 'r+');
    await copy.sync().finally(() => copy.close());
  }
}
