/** Encrypts or decrypts the files that `data-layout.ts` lists. A running member calls both steps in `files.exclusive`. */
import { createHash, type Hash } from 'node:crypto';
import { readdir, rm, stat, utimes } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { makeFolder, syncFolder } from '../disk/durable.ts';
import { isMissing, unlessMissing } from '../disk/local-file.ts';
import { renameWithRetry } from '../disk/rename.ts';
import { DataFiles } from './data-files.ts';
import { holdsDataFiles, dataFileLayoutOf } from './data-layout.ts';
import { DamagedFileError } from './frames.ts';

export interface FileConversion {
  readonly dataDir: string;
  /** The folder for the copies, on the same disk. Its earlier content is deleted. */
  readonly to: string;
  readonly fromKey: DataKey | undefined;
  readonly toKey: DataKey | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Receives the size of each original that is done. */
  readonly onProgress?: ((bytes: number) => void) | undefined;
}

/** A crash in `writeDurably`, or in release 0.3.0 while it saved the activity, leaves such a file. It may be plain. */
const LEFTOVER = /^(?:\.ringleaf-[0-9a-f]{12}\.tmp|activity\.json\.new)$/;
const BATCH_BYTES = 1024 * 1024;

/** The size of the originals. An encrypted log needs a third more, and 58 bytes for each line. */
export async function fileBytesToConvert(dataDir: string): Promise<number> {
  let bytes = 0;
  for (const name of (await list(dataDir)).names) bytes += (await unlessMissing(stat(join(dataDir, name))))?.size ?? 0;
  return bytes;
}

/**
 * Writes verified and synced copies into `to`, and changes no original. The copy of a log omits the lines that
 * `fromKey` does not decrypt.
 * @returns The names of the other files that `fromKey` does not decrypt. They get no copy, and so stay as they are.
 */
export async function convertFiles({
  dataDir,
  to,
  fromKey,
  toKey,
  signal,
  onProgress,
}: FileConversion): Promise<readonly string[]> {
  const [source, target] = [new DataFiles(dataDir, fromKey), new DataFiles(to, toKey)];
  const damaged: string[] = [];
  await rm(to, { recursive: true, force: true });
  await makeFolder(to, 0o700);
  for (const name of (await list(dataDir)).names) {
    signal?.throwIfAborted();
    const original = (): ReturnType<typeof statOf> => statOf(join(dataDir, name));
    const found = await original();
    if (found === undefined) continue;
    const [read, written] = [createHash('sha256'), createHash('sha256')];
    await makeFolder(dirname(join(to, name)), 0o700);
    try {
      await write(target, name, streamHashedContent(source, name, read, signal));
    } catch (error) {
      if (error instanceof DamagedFileError) damaged.push(name);
      // A job may expire meanwhile.
      else if (!isMissing(error) || (await original()) !== undefined) throw error;
      continue;
    }
    for await (const _ of streamHashedContent(target, name, written, signal));
    if (!read.digest().equals(written.digest())) throw new Error(`The copy of ${name} differs from the original.`);
    // An interrupted export compares the time of its log.
    await utimes(join(to, name), found.atime, found.mtime);
    onProgress?.(found.size);
  }
  for (const folder of (await list(to)).folders) await syncFolder(join(to, folder));
  await syncFolder(dirname(to));
  return damaged;
}

/** Replaces the originals that still exist with the copies in `staged`, and deletes it. Safe to repeat after a crash. */
export async function commitFiles(dataDir: string, staged: string): Promise<void> {
  const { leftovers } = await list(dataDir);
  const { names, folders } = await list(staged);
  for (const name of names)
    if ((await statOf(join(dataDir, name))) !== undefined)
      await unlessMissing(renameWithRetry(join(staged, name), join(dataDir, name)));
  for (const folder of folders) await unlessMissing(syncFolder(join(dataDir, folder)));
  for (const name of leftovers) await rm(join(dataDir, name), { force: true });
  await rm(staged, { recursive: true, force: true });
}

/** Yields the chunks of a file or the lines of a log, and adds them to `hash`. */
async function* streamHashedContent(
  files: DataFiles,
  name: string,
  hash: Hash,
  signal?: AbortSignal,
): AsyncGenerator<Buffer, void> {
  const path = join(files.dir, name);
  for await (const piece of dataFileLayoutOf(name) === 'log' ? files.lines(path) : files.stream(path)) {
    signal?.throwIfAborted();
    // A torn line may end inside a character, which a log of text cannot hold.
    const bytes = Buffer.isBuffer(piece) ? piece : Buffer.from(piece.bytes.toString());
    hash.update(bytes);
    yield bytes;
  }
}

async function write(files: DataFiles, name: string, content: AsyncIterable<Buffer>): Promise<void> {
  const path = join(files.dir, name);
  if (dataFileLayoutOf(name) === 'blocks') return files.replace(path, content, { mode: 0o600 });
  const lines: string[] = [];
  let bytes = 0;
  for await (const line of content) {
    lines.push(line.toString());
    if ((bytes += line.length) < BATCH_BYTES) continue;
    await files.appendLines(path, lines.splice(0));
    bytes = 0;
  }
  await files.appendLines(path, lines, { sync: true });
}

/** Follows symbolic links, as `DataFiles` does. */
async function list(root: string): Promise<Record<'names' | 'folders' | 'leftovers', readonly string[]>> {
  const names: string[] = [];
  const leftovers: string[] = [];
  const folders = [''];
  for (const folder of folders)
    for (const entry of (await unlessMissing(readdir(join(root, folder)))) ?? []) {
      const name = folder === '' ? entry : `${folder}/${entry}`;
      if (LEFTOVER.test(entry)) leftovers.push(name);
      else if (holdsDataFiles(name) && (await statOf(join(root, name)))?.isDirectory()) folders.push(name);
      else if (dataFileLayoutOf(name) !== undefined && (await statOf(join(root, name)))?.isFile()) names.push(name);
    }
  return { names, folders, leftovers };
}

function statOf(path: string) {
  return unlessMissing(stat(path));
}
