/** Prepares and stops the processes of a benchmark, and reads their CPU usage from Linux's `/proc`. */
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

/** The unit of the times in `/proc/<pid>/stat`. */
const TICKS_PER_SECOND = 100;
/** Idle members still gossip every second, so "quiet" means below this share of a core for three samples in a row. */
const QUIET = { looks: 3, everyMs: 1_000, share: 0.12 };

/** User and system time of the processes and their ended children, µs. */
export function cpuMicros(pids: readonly number[]): number {
  const ticks = pids.map((pid) => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
    return fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  });
  return (ticks.reduce((sum, one) => sum + one, 0) / TICKS_PER_SECOND) * 1_000_000;
}

/** Waits until the processes are idle, including any deferred work. */
export async function untilQuiet(pids: () => readonly number[]): Promise<void> {
  for (let looks = 0; looks < QUIET.looks; looks += 1) {
    const before = cpuMicros(pids());
    await sleep(QUIET.everyMs);
    if (cpuMicros(pids()) - before > QUIET.share * 1_000 * QUIET.everyMs) looks = -1;
  }
}

/** Makes each Node process that starts afterwards import the module first. */
export function preloadInNode(module: URL): void {
  process.env['NODE_OPTIONS'] = `${process.env['NODE_OPTIONS'] ?? ''} --import=${module.href}`;
}

export async function killProcess(child: ChildProcess, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
  if (child.kill(signal)) await once(child, 'exit');
}
