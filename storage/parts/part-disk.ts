/**
 * The file system calls for part files. They use plain descriptors, because a `FileHandle` is costly to create,
 * and closing one takes another trip through the thread pool.
 */
import { closeSync, fsync, open, readv, writev } from 'node:fs';
import { unlink } from 'node:fs/promises';
import { promisify } from 'node:util';

export interface OpenFile {
  readonly writev: (pieces: Uint8Array[]) => Promise<{ readonly bytesWritten: number }>;
  readonly readv: (pieces: Uint8Array[], position: number) => Promise<{ readonly bytesRead: number }>;
  readonly sync: () => Promise<void>;
  /** Call this once, when no other call is pending. */
  readonly close: () => Promise<void> | void;
}

/** Tests replace these calls. */
export interface PartDisk {
  readonly open: (path: string, flags: 'r' | 'wx', mode?: number) => Promise<OpenFile>;
  readonly unlink: (path: string) => Promise<void>;
}

const calls = { open: promisify(open), writev: promisify(writev), readv: promisify(readv), fsync: promisify(fsync) };

export const systemDisk: PartDisk = {
  unlink,
  async open(path, flags, mode) {
    const descriptor = await calls.open(path, flags, mode);
    return {
      writev: (pieces) => calls.writev(descriptor, pieces),
      readv: (pieces, position) => calls.readv(descriptor, pieces, position),
      sync: () => calls.fsync(descriptor),
      close: () => closeSync(descriptor),
    };
  },
};
