/** Writes an encrypted or decrypted duplicate of the folder of local copies, and verifies it. No original changes. */
import { mkdir, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataKey } from '../../../../storage/cipher/data-key.ts';
import { syncFolder } from '../../../base/disk/durable.ts';
import { codeOf, unlessMissing } from '../../../base/disk/local-file.ts';
import { LocalCopyFolder, LOCAL_DIR } from './copy-folder.ts';

export interface CopiesConversion {
  /** The folder that contains `local/`. */
  readonly from: string;
  /** The folder in which the converted `local/` is created. */
  readonly to: string;
  readonly fromKey: DataKey | undefined;
  readonly toKey: DataKey | undefined;
  /** Counts keys and files. */
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

interface Folders {
  readonly from: LocalCopyFolder;
  readonly to: LocalCopyFolder;
}

/** Matches the names that copy-folder.ts describes, and no unfinished file. */
const COPY_NAME = /^(?:[0-9a-f]{1,64}(?:\.key|-\d{1,12})?|upload)$/;
/** Errors that mean that the content is gone. */
const LOST = new Set(['ENOENT', 'ENOTDIR', 'EIO']);

export async function convertLocalCopies({
  from,
  to,
  fromKey,
  toKey,
  onProgress,
  signal,
}: CopiesConversion): Promise<void> {
  await mkdir(join(to, LOCAL_DIR), { recursive: true, mode: 0o700 });
  const items: { readonly folders: Folders; readonly item: string }[] = [];
  for (const team of (await unlessLost(readdir(join(from, LOCAL_DIR)))) ?? []) {
    const folders = { from: new LocalCopyFolder(from, team, fromKey), to: new LocalCopyFolder(to, team, toKey) };
    for (const item of await listDecodedNames(folders.from, [])) items.push({ folders, item });
  }
  for (const [index, { folders, item }] of items.entries()) {
    await convert(folders, [item], signal);
    onProgress?.(index + 1, items.length);
  }
  for (const team of await readdir(join(to, LOCAL_DIR))) await syncFolder(join(to, LOCAL_DIR, team));
  await syncFolder(join(to, LOCAL_DIR));
}

async function convert(
  folders: Folders,
  path: readonly [string, ...string[]],
  signal: AbortSignal | undefined,
): Promise<void> {
  signal?.throwIfAborted();
  const { from, to } = folders;
  const found = path.every((name) => COPY_NAME.test(name)) ? await unlessLost(stat(from.pathOf(...path))) : undefined;
  if (found === undefined) return;
  if (found.isFile()) await convertFile(folders, path);
  else {
    for (const name of await listDecodedNames(from, path)) await convert(folders, [...path, name], signal);
    await unlessMissing(syncFolder(to.pathOf(...path)));
  }
  // The times decide which copies are evicted first.
  if (path.length === 1) await to.touch(path[0], found.mtimeMs);
}

/** A damaged copy stays damaged, and its next reader replaces it. */
async function convertFile({ from, to }: Folders, path: readonly string[]): Promise<void> {
  const stored = await unlessLost(readFile(from.pathOf(...path)));
  if (stored === undefined) return;
  const bytes = from.format.decode(stored);
  const prepared = await to.prepare(bytes);
  if ((await to.read(prepared))?.equals(bytes) !== true)
    throw new Error('A converted local copy differs from its original.');
  await to.install(prepared, ...path);
}

/** Unlike `CopyFolder.list`, throws if the folder cannot be read at present. */
async function listDecodedNames(folder: LocalCopyFolder, path: readonly string[]): Promise<readonly string[]> {
  const names = (await unlessLost(readdir(folder.pathOf(...path)))) ?? [];
  return names.flatMap((name) => folder.format.decodeName(name) ?? []);
}

async function unlessLost<Result>(reading: Promise<Result>): Promise<Result | undefined> {
  try {
    return await reading;
  } catch (error) {
    if (LOST.has(codeOf(error))) return undefined;
    throw error;
  }
}
