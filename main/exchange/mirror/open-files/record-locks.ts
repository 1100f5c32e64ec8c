/** Reads the `fcntl` locks of all users from Linux's `/proc/locks`. SQLite holds one while a connection uses a log. */
import { readFile, readlink, statfs } from 'node:fs/promises';
import type { RecordLocks } from '../ports.ts';

interface FileId {
  readonly dev: bigint;
  readonly ino: bigint;
}

/** In any other PID namespace, as in a container, the list omits the locks of outside processes. */
const INITIAL_NAMESPACE = 'pid:[4026531836]';
/** ext2 to ext4, XFS, Btrfs, F2FS, ZFS and tmpfs. On other file systems, another kernel or layer may hold the lock. */
const LOCAL_FILE_SYSTEMS = new Set([0xef53, 0x58465342, 0x9123683e, 0xf2f52010, 0x2fc12fc1, 0x01021994]);
const LOCKED_FILE = / ([\da-f]+):([\da-f]+):(\d+) /g;

/** Returns a function that looks a file up in the list. */
export async function readRecordLocks(): Promise<(path: string, file: FileId) => Promise<RecordLocks>> {
  const read = (): Promise<string> => readFile('/proc/locks', 'utf8');
  // The kernel returns a page at a time, and skips a line if an earlier lock ends in between.
  const text = await Promise.all([read(), read()]).catch(() => undefined);
  const isComplete = text !== undefined && (await readlink('/proc/self/ns/pid').catch(() => '')) === INITIAL_NAMESPACE;
  const locked = [...(text ?? []).join('').matchAll(LOCKED_FILE)].map(([, major, minor, ino = '']) => ({
    dev: deviceOf(BigInt(`0x${major}`), BigInt(`0x${minor}`)),
    ino: BigInt(ino),
  }));
  return async (path, file) => {
    const same = locked.filter(({ ino }) => ino === file.ino);
    if (same.some(({ dev }) => dev === file.dev)) return 'held';
    // Btrfs gives `stat` another device number than the list has.
    if (same.length > 0 || !isComplete) return 'unknown';
    return LOCAL_FILE_SYSTEMS.has((await statfs(path)).type) ? 'free' : 'unknown';
  };
}

/** Linux's `makedev`. */
function deviceOf(major: bigint, minor: bigint): bigint {
  return (major << 8n) | (minor & 0xffn) | ((minor >> 8n) << 20n);
}
