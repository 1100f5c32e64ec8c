/** The `Disk` port on the real file system. */
import { constants, linkSync, lstatSync, unlinkSync, type BigIntStats } from 'node:fs';
import { lstat, mkdir, open, readdir, rm, rmdir, writeFile } from 'node:fs/promises';
import { uptime } from 'node:os';
import { join } from 'node:path';
import { syncFolder, unlessFolder } from '../../base/disk/durable.ts';
import { isTruncatedZip, fileStampOf, unless } from '../../base/disk/local-file.ts';
import { isLocked } from '../../base/disk/program-files.ts';
import { markAsDownloaded, needsMark } from '../../base/disk/quarantine.ts';
import { renameWithRetry, renameWithRetrySync } from '../../base/disk/rename.ts';
import { roomForFiles } from '../../data/files/disk-room.ts';
import { systemClock, type Clock } from '../../base/runtime/clock.ts';
import { listOpenFiles } from './open-files/system.ts';
import type { Disk, Stat } from './ports.ts';

const CHUNK_BYTES = 1024 * 1024;
/** Longer than a tick of the clock that file systems take their times from. */
const BACKDATE_MS = 50;
/** The errors of file systems without hard links, such as FAT. */
const NO_LINKS = ['EPERM', 'ENOTSUP', 'ENOSYS', 'EISDIR', 'EINVAL'];
const ABSENT = ['ENOENT', 'ENOTDIR'];
const PERMISSIONS = 0o777;
/** Outlasts a virus scanner. A document that stays open must not hold up the pass. */
const RENAME_TIMEOUT_MS = 400;

export function nodeDisk(root: string, clock: Clock, signal?: AbortSignal): Disk {
  const at = (path: string): string => join(root, path);
  return {
    stat: (path) => lstat(at(path), { bigint: true }).then(toStat, unless(...ABSENT)),
    statNow: (path) =>
      Promise.resolve()
        .then(() => lstatSync(at(path), { bigint: true, throwIfNoEntry: false }))
        .then(toStat, unless(...ABSENT, 'ENAMETOOLONG')),
    list: (folder) => readdir(at(folder)),
    async *read(path, { start, end } = { start: 0, end: Infinity }) {
      // The path may have become a link or a pipe since the scan.
      await using file = await open(at(path), constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
      for (let position = start; position < end;) {
        signal?.throwIfAborted();
        const chunk = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, end - position));
        const { bytesRead } = await file.read(chunk, 0, chunk.length, position);
        if (bytesRead === 0) return;
        position += bytesRead;
        yield chunk.subarray(0, bytesRead);
      }
    },
    isTruncated: (path, size) => isTruncatedZip(at(path), size),
    async create(path, content, target, modifiedMs = Infinity) {
      const old = target === undefined ? undefined : await lstat(at(target)).catch(() => undefined);
      const file = await open(at(path), 'wx');
      try {
        await writeFile(file, content, { signal });
        if (target !== undefined && needsMark(target)) await markAsDownloaded(at(path));
        if (old !== undefined) {
          // A user can give a file only to their own groups, and some file systems have none.
          await file.chown(-1, old.gid).catch(() => undefined);
          await file.chmod(old.mode & PERMISSIONS).catch(unless('EPERM', 'ENOTSUP'));
        }
        await file.utimes(new Date(clock.wallMs()), new Date(Math.min(modifiedMs, clock.wallMs() - BACKDATE_MS)));
        await file.sync();
      } finally {
        await file.close();
      }
    },
    // These two are synchronous at first, so that a path is without its file for microseconds only.
    async rename(from, to) {
      try {
        renameWithRetrySync(at(from), at(to), 0);
      } catch (error) {
        if (!isLocked(error)) throw error;
        await renameWithRetry(at(from), at(to), RENAME_TIMEOUT_MS);
      }
    },
    place: (from, to) => Promise.resolve().then(() => place(at(from), at(to))),
    remove: (path) => rm(at(path), { force: true }),
    makeFolder: (path) =>
      mkdir(at(path))
        .catch(unless('EEXIST'))
        .catch(unlessFolder(at(path))),
    removeFolder: (path) =>
      rmdir(at(path)).then(
        () => true,
        () => false,
      ),
    syncFolder: (path) => syncFolder(at(path)).catch(unless('ENOENT', 'ENOTDIR', 'EACCES')),
    roomBytes: () => roomForFiles(root),
    listOpenFiles: (names) => listOpenFiles(root, names, clock),
    bootedAtMs: () => systemClock.wallMs() - uptime() * 1_000,
  };
}

function toStat(found: BigIntStats | undefined): Stat | undefined {
  if (found === undefined) return undefined;
  return {
    kind: found.isFile() ? 'file' : found.isDirectory() ? 'folder' : 'other',
    size: Number(found.size),
    stamp: fileStampOf(found),
    modified: String(found.mtimeNs),
    modifiedMs: Number(found.mtimeMs),
    // File systems give the inode of a deleted file to the next new one.
    id: [found.ino, found.birthtimeNs].join(),
  };
}

/** Unlike a rename, a hard link fails if its name exists. */
function place(from: string, to: string): boolean {
  try {
    linkSync(from, to);
  } catch (error) {
    unless('EEXIST', ...NO_LINKS)(error);
    if (lstatSync(to, { throwIfNoEntry: false }) !== undefined) return false;
    renameWithRetrySync(from, to, 0);
    return true;
  }
  try {
    unlinkSync(from);
  } catch {
    // The file is in place. A staged name that remains is deleted after the pass.
  }
  return true;
}
