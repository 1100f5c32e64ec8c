import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { PATIENCE_MS } from '../../patience.ts';

const POLL_MS = 50;

export interface ProcessInfo {
  readonly pid: number;
  readonly command: string;
}

/**
 * Finds one app instance's processes by its unique data folder. The main process has the folder in its environment.
 * Child processes are matched by `--user-data-dir`, because Chromium overwrites their environment with the process
 * title. Zombies match neither and are ignored. Linux only.
 */
export function processesMarked(mark: string): readonly ProcessInfo[] {
  const dataDir = mark.slice(mark.indexOf('=') + 1);
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && Number(name) !== process.pid)
    .filter(
      (pid) =>
        textOf(`/proc/${pid}/environ`).split('\0').includes(mark) || textOf(`/proc/${pid}/cmdline`).includes(dataDir),
    )
    .map((pid) => ({ pid: Number(pid), command: textOf(`/proc/${pid}/cmdline`).replaceAll('\0', ' ') }));
}

/**
 * Waits for the marked processes to exit.
 * @returns those still running at the timeout.
 */
export async function orphansAfter(mark: string): Promise<readonly ProcessInfo[]> {
  for (let waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += POLL_MS) {
    if (processesMarked(mark).length === 0) return [];
    await sleep(POLL_MS);
  }
  return processesMarked(mark);
}

function textOf(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return '';
  }
}
