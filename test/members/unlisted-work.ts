/** Counts pending work in the thread pool that `process.getActiveResourcesInfo` does not list. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

let pending = 0;

export function countUnlisted(): number {
  return pending;
}

export function trackUnlisted<T>(work: Promise<T>): Promise<T> {
  pending += 1;
  return work.finally(() => (pending -= 1));
}

// Node 26 runs each of these as one native job.
for (const name of ['readFile', 'writeFile', 'appendFile'] as const) {
  const real = fs.promises[name] as (...args: unknown[]) => Promise<unknown>;
  Object.assign(fs.promises, { [name]: (...args: unknown[]) => trackUnlisted(real(...args)) });
}
syncBuiltinESMExports();
