/**
 * The files of one database in `--dir`:
 *
 *     loading/, progress.json    the data folder that is being loaded, and how far it is
 *     snapshots/SIZE/            a cleanly stopped data folder, which is never opened
 *     snapshots/SIZE.json        the figures of the load up to that size
 *     results/LABEL/             a file for each size and phase
 *     work/                      the copies that phases run on
 */
import {
  copyFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

export function snapshotOf(home: string, size: number): string {
  return join(home, 'snapshots', String(size));
}

/** LevelDB's tables are immutable, so they are linked instead of copied. Sockets are left out. */
export function copyFolder(from: string, to: string): void {
  mkdirSync(to, { recursive: true, mode: 0o700 });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const [source, target] = [join(from, entry.name), join(to, entry.name)];
    if (entry.isDirectory()) copyFolder(source, target);
    else if (entry.name.endsWith('.ldb')) linkSync(source, target);
    else if (entry.isFile()) copyFileSync(source, target);
  }
}

export function folderBytes(folder: string): number {
  const files = readdirSync(folder, { withFileTypes: true, recursive: true }).filter((entry) => entry.isFile());
  return files.reduce((sum, { parentPath, name }) => sum + statSync(join(parentPath, name)).size, 0);
}

/** Returns `undefined` if the file is missing. */
export function readJson(file: string): unknown {
  return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
}

/** Replaces the file atomically. */
export function saveJson(file: string, value: object): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(`${file}.next`, `${JSON.stringify(value)}\n`, { flush: true });
  renameSync(`${file}.next`, file);
}
