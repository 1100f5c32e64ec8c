/** Replaces Node's sources of randomness, so that ids and timers are the same in every run. */
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import sqlite from 'node-sqlite3-wasm';
import type { SeededRandom } from '../sim/world/random.ts';

const REAL = { randomBytes: crypto.randomBytes, randomUUID: crypto.randomUUID, randomFillSync: crypto.randomFillSync };
const threadCpuUsage = process.threadCpuUsage.bind(process);
const HOUR_US = 3_600e6;

// SQLite seeds its generator once in a process, which would take random numbers only from the first run.
const database = new sqlite.Database();
database.exec('SELECT random()');
database.close();

/** Returns a function that restores the real sources. Until then, a further call does nothing. */
export function replaceRandomness(random: SeededRandom): () => void {
  if (crypto.randomBytes !== REAL.randomBytes) return () => undefined;
  const fill = <View extends Uint8Array | Uint32Array>(view: View): View => {
    for (let at = 0; at < view.length; at += 1) view[at] = random.uint32();
    return view;
  };
  const randomBytes = (size: number): Buffer => fill(Buffer.alloc(size));
  const randomUUID = (): string => [4, 2, 2, 2, 6].map((size) => randomBytes(size).toString('hex')).join('-');
  Object.assign(crypto, { randomBytes, randomUUID, randomFillSync: fill });
  Object.assign(globalThis.crypto, { getRandomValues: fill });
  // The real load depends on the machine, and decides when the search index catches up. This thread is always busy.
  let user = threadCpuUsage().user;
  process.threadCpuUsage = () => ({ user: (user += HOUR_US), system: 0 });
  syncBuiltinESMExports();
  return () => {
    Object.assign(crypto, REAL);
    Reflect.deleteProperty(globalThis.crypto, 'getRandomValues');
    process.threadCpuUsage = threadCpuUsage;
    syncBuiltinESMExports();
  };
}
