/** Records CPU profiles of member processes, through `profiled.ts`. */
import { existsSync } from 'node:fs';
import { mkdir, rename } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { until } from '../cluster/harness/member-harness.ts';
import type { PeerSystem } from './peer-system.ts';
import { preloadInNode } from './processes.ts';

/** Affects the members that start afterwards. */
export async function enableProfiles(dir: string): Promise<void> {
  await mkdir(dir, { recursive: true });
  process.env['BENCH_PROFILE_DIR'] = resolve(dir);
  preloadInNode(new URL('profiled.ts', import.meta.url));
}

/** Saves the profiles as `put64-m1.cpuprofile` and so on. */
export async function profiled<T>(dir: string, name: string, { pids }: PeerSystem, work: () => Promise<T>): Promise<T> {
  const fileOf = (pid: number): string => join(dir, `${pid}.cpuprofile`);
  for (const pid of pids) process.kill(pid, 'SIGUSR2');
  await until('the profilers run', () => Promise.resolve(pids.every((pid) => existsSync(`${fileOf(pid)}.part`))));
  const result = await work();
  for (const pid of pids) process.kill(pid, 'SIGUSR2');
  for (const [index, pid] of pids.entries()) {
    const file = fileOf(pid);
    await until('a profile is saved', () => Promise.resolve(existsSync(file)));
    await rename(file, join(dir, `${name}-m${index + 1}.cpuprofile`));
  }
  return result;
}
