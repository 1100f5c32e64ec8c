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

// Node 26 runs each of these as one native job. Streamed content is exempt, because it may wait for virtual time.
for (const name of ['readFile', 'writeFile', 'appendFile'] as const) {
  const real = fs.promises[name] as (...args: unknown[]) => Promise<unknown>;
  const tracked = (...args: unknown[]): Promise<unknown> =>
    Symbol.asyncIterator in Object(args[1]) ? real(...args) : trackUnlisted(real(...args));
  Object.assign(fs.promises, { [name]: tracked });
}
syncBuiltinESMExports();
