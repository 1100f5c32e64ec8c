/** Lists the files below a folder. */
import { lstat, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { unlessMissing } from './local-file.ts';

export interface Walked {
  /** Relative, with `/` between segments, and spelled as on disk. */
  readonly path: string;
  /** `skipped` is a file or folder that the caller excluded, or a special file such as a pipe. */
  readonly kind: 'file' | 'link' | 'skipped' | 'unreadable';
  readonly size: number;
  readonly modifiedMs: number;
}

/** The number of entries that are examined at a time. */
const AT_ONCE = 64;

/**
 * Follows no symbolic link. An entry that disappears meanwhile is omitted, and one whose name is not UTF-8 is skipped.
 * @throws the file system's error if the root cannot be read. Any other such file or folder is `unreadable`.
 */
export async function* walkFolderTree(root: string, skips: (path: string) => boolean): AsyncGenerator<Walked, void> {
  const folders = [''];
  for (const folder of folders) {
    const listing = readdir(join(root, folder));
    const listed = await (folder === '' ? listing : unlessMissing(listing).catch(() => null));
    if (listed === null) yield unreadable(folder.slice(0, -1));
    const names = (listed ?? []).sort();
    for (let from = 0; from < names.length; from += AT_ONCE) {
      const paths = names.slice(from, from + AT_ONCE).map((name) => folder + name);
      for (const entry of await Promise.all(paths.map((path) => examine(root, path, skips)))) {
        if (entry === undefined) continue;
        if (typeof entry === 'string') folders.push(entry);
        else yield entry;
      }
    }
  }
}

/** Returns the path of a folder to enter, with its trailing slash. */
async function examine(
  root: string,
  path: string,
  skips: (path: string) => boolean,
): Promise<Walked | string | undefined> {
  const found = await unlessMissing(lstat(join(root, path), { bigint: true })).catch(() => null);
  if (found === null) return unreadable(path);
  if (found === undefined)
    return path.includes('\uFFFD') ? { path, kind: 'skipped', size: 0, modifiedMs: 0 } : undefined;
  const facts = { path, size: Number(found.size), modifiedMs: Number(found.mtimeMs) };
  if (skips(path)) return { ...facts, kind: 'skipped' };
  if (found.isDirectory()) return `${path}/`;
  if (found.isSymbolicLink()) return { ...facts, kind: 'link' };
  return { ...facts, kind: found.isFile() ? 'file' : 'skipped' };
}

function unreadable(path: string): Walked {
  return { path, kind: 'unreadable', size: 0, modifiedMs: 0 };
}
