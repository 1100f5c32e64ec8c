/** Lists the file descriptors of the processes that this user can see. */
import { execFile } from 'node:child_process';
import { readdirSync, readlinkSync } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { setImmediate } from 'node:timers/promises';

export interface Descriptor {
  readonly dev: bigint;
  readonly ino: bigint;
  readonly isWritable: boolean;
}

const ACCESS_MODE = 0o3;
const LINKS_AT_ONCE = 512;
const LSOF_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Reads Linux's `/proc`. A container has other paths for the same files, so only the last segment is compared.
 * @param names The names of the files that matter. A `stat` of any other file could hang on an unreachable server.
 */
export async function readProcDescriptors(names: ReadonlySet<string>, signal: AbortSignal): Promise<Descriptor[]> {
  const descriptors: Descriptor[] = [];
  let count = 0;
  for (const pid of (await readdir('/proc')).filter((name) => /^\d+$/.test(name))) {
    for (const fd of readProc(() => readdirSync(`/proc/${pid}/fd`)) ?? []) {
      count += 1;
      if (count % LINKS_AT_ONCE === 0) await setImmediate();
      signal.throwIfAborted();
      if (!names.has(basename(readProc(() => readlinkSync(`/proc/${pid}/fd/${fd}`)) ?? ''))) continue;
      const descriptor = await readDescriptor(pid, fd).catch(() => undefined);
      if (descriptor !== undefined) descriptors.push(descriptor);
    }
  }
  return descriptors;
}

/**
 * Returns `undefined` if the process has ended, or belongs to another user. The reads are synchronous, because the
 * kernel answers from memory, and thousands of trips through the thread pool take seconds on a busy computer.
 */
function readProc<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

async function readDescriptor(pid: string, fd: string): Promise<Descriptor> {
  const { dev, ino } = await stat(`/proc/${pid}/fd/${fd}`, { bigint: true });
  const flags = /^flags:\s*(\d+)$/m.exec(await readFile(`/proc/${pid}/fdinfo/${fd}`, 'utf8'))?.[1] ?? '0';
  return { dev, ino, isWritable: (Number.parseInt(flags, 8) & ACCESS_MODE) !== 0 };
}

/**
 * Runs `lsof` without name lookups. It prints a field a line: `f` begins a file, `a` is its access mode, `D` its device
 * and `i` its inode.
 */
export async function readLsofDescriptors(program: string, signal: AbortSignal): Promise<Descriptor[]> {
  const output = await new Promise<string>((resolve, reject) => {
    const options = { signal, killSignal: 'SIGKILL', maxBuffer: LSOF_BYTES_MAX } as const;
    // `lsof` also exits with 1 if it could not examine some of the files.
    execFile(program, ['-l', '-n', '-P', '-w', '-F', 'faDi'], options, (error: Error | null, stdout) =>
      error === null || ('code' in error && error.code === 1 && stdout !== '') ? resolve(stdout) : reject(error),
    );
  });
  return output.split(/^f/m).flatMap((file) => {
    const [access, dev, ino] = [/^a([rwu])$/m, /^D(0x[\da-f]+)$/m, /^i(\d+)$/m].map((field) => field.exec(file)?.[1]);
    if (access === undefined || dev === undefined || ino === undefined) return [];
    return { dev: BigInt(dev), ino: BigInt(ino), isWritable: access !== 'r' };
  });
}
