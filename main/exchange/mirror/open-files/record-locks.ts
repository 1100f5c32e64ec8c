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
/** Btrfs and overlayfs may give `stat` another device number than the list has, so only the inode identifies a file. */
const RENUMBERING_FILE_SYSTEMS = new Set([0x9123683e, 0x794c7630]);
const LOCKED_FILE = / ([\da-f]+):([\da-f]+):(\d+) /g;

export async function readRecordLocks(path: string, file: FileId): Promise<RecordLocks> {
  const { type } = await statfs(path);
  const isInitial = (await readlink('/proc/self/ns/pid').catch(() => '')) === INITIAL_NAMESPACE;
  const read = (): Promise<string> => readFile('/proc/locks', 'utf8');
  // The kernel returns a page at a time, and skips a line if an earlier lock ends in between.
  const lists = await Promise.all([read(), read()]).catch(() => undefined);
  if (lists === undefined) return 'unknown';
  const locks = findRecordLocks(lists.join(''), file, type);
  return locks === 'free' && !isInitial ? 'unknown' : locks;
}

/**
 * Looks a file up in the text of `/proc/locks`.
 * @param fileSystem The type that `statfs` reports for the file.
 */
export function findRecordLocks(list: string, file: FileId, fileSystem: number): RecordLocks {
  const devices = [...list.matchAll(LOCKED_FILE)].flatMap(([, major, minor, ino = '']) =>
    BigInt(ino) === file.ino ? deviceOf(BigInt(`0x${major}`), BigInt(`0x${minor}`)) : [],
  );
  if (devices.length === 0) return LOCAL_FILE_SYSTEMS.has(fileSystem) ? 'free' : 'unknown';
  return devices.includes(file.dev) || RENUMBERING_FILE_SYSTEMS.has(fileSystem) ? 'held' : 'unknown';
}

/** Linux's `makedev`. */
function deviceOf(major: bigint, minor: bigint): bigint {
  return (major << 8n) | (minor & 0xffn) | ((minor >> 8n) << 20n);
}
