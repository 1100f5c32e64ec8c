/** Asks the operating system which files are open. */
import { lstat } from 'node:fs/promises';
import { join } from 'node:path';
import { unless } from '../../../base/disk/local-file.ts';
import { within, type Clock } from '../../../base/runtime/clock.ts';
import type { OpenFiles } from '../ports.ts';
import { readLsofDescriptors, readProcDescriptors, type Descriptor } from './descriptors.ts';
import { isOpenOnWindows } from './exclusive-open.ts';
import { readRecordLocks } from './record-locks.ts';

/** A process with a file on an unreachable server can block the answer. */
const TIMEOUT_MS = 15_000;

/** Returns `undefined` if the system fails to answer in time. */
export async function listOpenFiles(
  root: string,
  names: ReadonlySet<string>,
  clock: Clock,
): Promise<OpenFiles | undefined> {
  const ended = new AbortController();
  try {
    return await within(clock, TIMEOUT_MS, query(root, names, ended.signal));
  } catch {
    return undefined;
  } finally {
    ended.abort();
  }
}

async function query(root: string, names: ReadonlySet<string>, signal: AbortSignal): Promise<OpenFiles> {
  const byInode = Map.groupBy(await readDescriptors(names, signal), ({ dev, ino }) => `${dev} ${ino}`);
  const statOf = (path: string) => lstat(join(root, path), { bigint: true }).catch(unless('ENOENT', 'ENOTDIR'));
  return {
    async accessTo(path) {
      if (process.platform === 'win32') return isOpenOnWindows(join(root, path)) ? 'write' : undefined;
      const file = await statOf(path);
      const descriptors = file && byInode.get(`${file.dev} ${file.ino}`);
      return descriptors && (descriptors.some(({ isWritable }) => isWritable) ? 'write' : 'read');
    },
    async recordLocksOn(path) {
      const file = await statOf(path);
      return file === undefined || process.platform !== 'linux' ? 'unknown' : readRecordLocks(join(root, path), file);
    },
  };
}

/** Windows has no list. Each file is probed there instead. */
async function readDescriptors(names: ReadonlySet<string>, signal: AbortSignal): Promise<readonly Descriptor[]> {
  if (process.platform === 'linux') return readProcDescriptors(names, signal);
  return process.platform === 'darwin' ? readLsofDescriptors('/usr/sbin/lsof', signal) : [];
}
