/** The probes' access to the operating system. Every function rejects on failure. */
import { execFile } from 'node:child_process';
import { open, readdir, readFile, realpath, stat } from 'node:fs/promises';
import { promisify } from 'node:util';

export interface System {
  readonly platform: NodeJS.Platform;
  read(path: string): Promise<string>;
  list(dir: string): Promise<readonly string[]>;
  realpath(path: string): Promise<string>;
  /** Identifies the volume of a folder. On Linux it is the mount id, which is exact even if mounts hide each other. */
  identifyVolume(dir: string): Promise<string | undefined>;
  /** Runs a program without a shell, and returns its output. */
  run(program: string, ...args: string[]): Promise<string>;
}

/** PowerShell can take many seconds to start just after a login. */
const PROGRAM_LIMITS = { timeout: 30_000, maxBuffer: 256 * 1024 };

/** @param signal Kills a running program. */
export function realSystem(signal: AbortSignal): System {
  return {
    platform: process.platform,
    read: (path) => readFile(path, 'utf8'),
    list: readdir,
    realpath,
    async identifyVolume(dir) {
      if (process.platform !== 'linux') return String((await stat(dir)).dev);
      const handle = await open(dir);
      const info = await readFile(`/proc/self/fdinfo/${handle.fd}`, 'utf8').finally(() => handle.close());
      return /^mnt_id:\s*(\d+)$/m.exec(info)?.[1];
    },
    async run(program, ...args) {
      const running = promisify(execFile)(program, args, { ...PROGRAM_LIMITS, signal, windowsHide: true });
      running.child.stdin?.end();
      return (await running).stdout;
    },
  };
}
