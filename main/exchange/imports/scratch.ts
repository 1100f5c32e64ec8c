/** Files that an import needs only until it has been written. They respect the disk's reserve. */
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { RESERVE_BYTES } from '../../../p2p/bounds.ts';
import { ApiError } from '../../contract/api-error.ts';
import { roomForFiles } from '../../data/files/disk-room.ts';
import { t } from '../../shared/messages/imports.ts';
import type { Spooled } from './reader.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';

const MIB = 1024 ** 2;
/** Free space is measured again after this many bytes, because other writes use the disk too. */
const CHECK_BYTES = 16 * MIB;
/** Each append opens the file, and rewrites its last block if it is encrypted. */
const BATCH_BYTES = MIB;

export class Scratch {
  readonly files: DataFiles;
  readonly folder: string;
  #count = 0;
  #creditBytes = 0;

  constructor(files: DataFiles, folder: string) {
    this.files = files;
    this.folder = folder;
  }

  async create(): Promise<void> {
    await mkdir(this.folder, { recursive: true, mode: 0o700 });
  }

  newPath(): string {
    this.#count += 1;
    return join(this.folder, String(this.#count));
  }

  /** Call this before writing `bytes`. @throws ApiError `VALUE_TOO_LARGE`. */
  async reserve(bytes: number): Promise<void> {
    if (bytes > this.#creditBytes) {
      const room = await roomForFiles(this.folder);
      if (bytes > room) throw new ApiError('VALUE_TOO_LARGE', t.phrase('noRoom', { mib: RESERVE_BYTES / MIB }));
      this.#creditBytes = Math.min(room, bytes + CHECK_BYTES);
    }
    this.#creditBytes -= bytes;
  }

  /** Appends to a file, and returns the number of bytes that were added. */
  async append(path: string, chunks: Iterable<Uint8Array> | AsyncIterable<Uint8Array>): Promise<number> {
    const batch: Uint8Array[] = [];
    let [size, written] = [0, 0];
    for await (const chunk of chunks) {
      await this.reserve(chunk.length);
      batch.push(chunk);
      if ((size += chunk.length) - written < BATCH_BYTES) continue;
      await this.files.append(path, Buffer.concat(batch.splice(0)));
      written = size;
    }
    await this.files.append(path, Buffer.concat(batch));
    return size;
  }

  async spool(chunks: AsyncIterable<Uint8Array>): Promise<Spooled> {
    const spooled = this.newPath();
    return { spooled, size: await this.append(spooled, chunks) };
  }

  /** Deletes the files of this folder that are not among `paths`. */
  async keepOnly(paths: ReadonlySet<string>, onProgress: () => void): Promise<void> {
    for (const name of await readdir(this.folder)) {
      const path = join(this.folder, name);
      // Windows may refuse to delete an archive that is open.
      if (!paths.has(path)) await rm(path).catch(() => undefined);
      onProgress();
    }
  }
}
