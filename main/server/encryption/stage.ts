/** Writes converted copies of the store and of `local/`. No original changes. */
import { existsSync } from 'node:fs';
import { mkdir, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataKey } from '../../../storage/cipher/data-key.ts';
import { STORE_DIR } from '../../base/device/data-dir.ts';
import { unlessMissing } from '../../base/disk/local-file.ts';
import type { Parts } from '../../base/engine/engine.ts';
import { fileBytesToConvert } from '../../base/runtime/convert-files.ts';
import { convertLocalCopies } from '../../data/files/local/convert-copies.ts';
import { LOCAL_DIR } from '../../data/files/local/copy-folder.ts';
import { stagingOf } from './settle.ts';
import { sum } from '../../shared/sum.ts';

export interface Source {
  readonly dataDir: string;
  readonly disk: Parts['conversion'];
  readonly fromKey: DataKey | undefined;
}

export interface Staging extends Source {
  readonly toKey: DataKey | undefined;
  readonly signal: AbortSignal;
}

/** An encrypted log of short lines grows to about this multiple. */
const FILE_GROWTH = 2;
const BLOCK_BYTES = 4_096;

/** An upper estimate of the free space that a conversion needs. */
export async function bytesNeeded(source: Source): Promise<number> {
  return (
    sum((await measureFoldersToConvert(source)).values()) + FILE_GROWTH * (await fileBytesToConvert(source.dataDir))
  );
}

/** @param onProgress Receives a share from 0 to 1. */
export async function stageFolders(staging: Staging, onProgress: (share: number) => void): Promise<void> {
  const { dataDir, disk, fromKey, toKey, signal } = staging;
  const { folders } = stagingOf(dataDir);
  await mkdir(folders, { recursive: true, mode: 0o700 });
  const sizes = await measureFoldersToConvert(staging);
  const totalBytes = Math.max(1, sum(sizes.values()));
  let doneBytes = 0;
  for (const [name, bytes] of sizes) {
    const [from, to] = [join(dataDir, name), join(folders, name)];
    const report = (done: number, total: number): void =>
      onProgress((doneBytes + bytes * Math.min(1, done / Math.max(1, total))) / totalBytes);
    const options = { fromKey, toKey, signal, onProgress: report };
    if (name === LOCAL_DIR) await convertLocalCopies({ from: dataDir, to: folders, ...options });
    else
      await disk.convertStore({ from, to, ...options }).catch(async (cause: unknown) => {
        // LevelDB has no error code for a full disk, and its messages are localized. The failed copy is deleted by now.
        if ((await disk.freeBytes(dataDir)) >= bytes) throw cause;
        throw Object.assign(new Error('There isn’t enough disk space for the converted data.', { cause }), {
          code: 'ENOSPC',
        });
      });
    doneBytes += bytes;
  }
}

/** The folders to convert, with their sizes. */
async function measureFoldersToConvert({ dataDir, disk }: Source): Promise<ReadonlyMap<string, number>> {
  const sizes = new Map([[STORE_DIR, await disk.bytesToConvert(join(dataDir, STORE_DIR))]]);
  const local = join(dataDir, LOCAL_DIR);
  return existsSync(local) ? sizes.set(LOCAL_DIR, await treeBytes(local)) : sizes;
}

async function treeBytes(path: string): Promise<number> {
  const found = await unlessMissing(stat(path));
  let bytes = (found?.size ?? 0) + BLOCK_BYTES;
  if (found?.isDirectory() === true)
    for (const name of (await unlessMissing(readdir(path))) ?? []) bytes += await treeBytes(join(path, name));
  return bytes;
}
