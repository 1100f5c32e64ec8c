/**
 * Reads a table file that may have unreadable sectors. LevelDB memory-maps its tables, so such a sector kills the
 * process, whereas an ordinary read returns an error.
 */
import { type FileHandle, open } from 'node:fs/promises';
import { describeError } from '../base/errors.ts';

/**
 * Reads into `into` from `offset`. Returns the number of bytes read, which is 0 at the end of the file.
 * @throws EIO
 */
export type ReadAt = (file: FileHandle, into: Buffer, offset: number) => Promise<number>;

export const readIntoBuffer: ReadAt = async (file, into, offset) =>
  (await file.read(into, 0, into.length, offset)).bytesRead;

const CHUNK_BYTES = 1024 * 1024;
/** The granularity of read errors: disks lose whole sectors, and the kernel reads whole pages. */
const SECTOR_BYTES = 4096;

export interface Read {
  readonly bytes: Buffer;
  /** True if unreadable sectors were replaced with zeros. */
  readonly hasGaps: boolean;
}

/** Returns `undefined` if the file is missing, as after a compaction, or on any error other than EIO. */
export async function readTableFile(path: string, read: ReadAt): Promise<Read | undefined> {
  const file = await open(path).catch(() => undefined);
  if (file === undefined) return undefined;
  try {
    const bytes = Buffer.alloc((await file.stat()).size);
    let hasGaps = false;
    for (let offset = 0; offset < bytes.length; offset += CHUNK_BYTES) {
      const chunk = bytes.subarray(offset, offset + CHUNK_BYTES);
      if (await tryRead(file, chunk, offset, read)) continue;
      hasGaps = true;
      for (let at = 0; at < chunk.length; at += SECTOR_BYTES) {
        const sector = chunk.subarray(at, at + SECTOR_BYTES);
        if (!(await tryRead(file, sector, offset + at, read))) sector.fill(0);
      }
    }
    return { bytes, hasGaps };
  } catch {
    return undefined;
  } finally {
    await file.close();
  }
}

async function tryRead(file: FileHandle, into: Buffer, offset: number, read: ReadAt): Promise<boolean> {
  try {
    for (let done = 0, bytesRead = 1; done < into.length && bytesRead > 0; done += bytesRead)
      bytesRead = await read(file, into.subarray(done), offset + done);
    return true;
  } catch (error) {
    if (describeError(error).code !== 'EIO') throw error;
    return false;
  }
}
