/** Writes that survive a power failure. */
import { randomBytes } from 'node:crypto';
import { rmSync, writeFileSync, mkdirSync, existsSync } from 'node:fs';
import { mkdir, open, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { codeOf } from './local-file.ts';
import { renameWithRetry, renameWithRetrySync } from './rename.ts';

export interface WriteOptions {
  /** The permissions of the file, such as `0o600` for a secret. */
  readonly mode?: number;
  /** `false` saves the wait for the disk. A power failure may then leave the earlier content, or none. */
  readonly sync?: boolean;
}

/** Replaces a file at once or not at all. Its folder must exist. A crash can leave a file `.ringleaf-*.tmp` there. */
export async function writeDurably(
  path: string,
  content: string | Uint8Array | Iterable<Uint8Array> | AsyncIterable<Uint8Array>,
  { mode = 0o666, sync = true }: WriteOptions = {},
): Promise<void> {
  const temporary = temporaryIn(dirname(path));
  try {
    await writeFile(temporary, content, { flush: sync, flag: 'wx', mode });
    await renameWithRetry(temporary, path);
  } catch (error) {
    await rm(temporary, { force: true });
    throw error;
  }
  if (sync) await syncFolder(dirname(path));
}

/** Like `writeDurably` with `sync: false`, for a caller that cannot wait, such as a window that closes. Creates the folder. */
export function replaceFileSync(path: string, content: string | Uint8Array, mode = 0o600): void {
  if (!existsSync(dirname(path))) mkdirSync(dirname(path), { recursive: true });
  const temporary = temporaryIn(dirname(path));
  try {
    writeFileSync(temporary, content, { flag: 'wx', mode });
    renameWithRetrySync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}

/** Creates a folder with its parents, and returns the first one that it created. Accepts the root of a drive. */
export async function makeFolder(path: string, mode = 0o777): Promise<string | undefined> {
  return mkdir(path, { recursive: true, mode }).catch(unlessFolder(path));
}

/** Returns a rejection handler for `mkdir` that accepts an existing folder. Windows reports EPERM for a drive's root. */
export function unlessFolder(path: string): (error: unknown) => Promise<undefined> {
  return async (error) => {
    if ((await stat(path).catch(() => undefined))?.isDirectory() !== true) throw error;
    return undefined;
  };
}

/** Makes the names in a folder durable. Windows and some network drives cannot sync a folder. */
export async function syncFolder(path: string): Promise<void> {
  if (process.platform === 'win32') return;
  await using folder = await open(path, 'r');
  try {
    await folder.sync();
  } catch (error) {
    if (!['EINVAL', 'ENOTSUP'].includes(codeOf(error))) throw error;
  }
}

/** Matches the names of `temporaryIn`. */
export const TEMPORARY_NAME = /^\.ringleaf-[0-9a-f]{12}\.tmp$/;

/** An unused path in a folder. */
export function temporaryIn(folder: string): string {
  return join(folder, `.ringleaf-${randomBytes(6).toString('hex')}.tmp`);
}
