/**
 * Gives the substitute what Electron 46 has and the app uses. Add only what Electron 46 has too, or the tests would
 * pass with code that fails for users. It lacks `node:ffi`, argon2, ChaCha20 in `createCipheriv`, the event loop's
 * utilization and, under our fuses, `child_process.fork`.
 *
 * A named import of a built-in module cannot be filled, so the app reaches such a function through the default import.
 */
import 'core-js/es/array/from-async.js';
import 'core-js/es/array-buffer/transfer-to-fixed-length.js';
import 'core-js/es/async-disposable-stack/index.js';
import 'core-js/es/disposable-stack/index.js';
import 'core-js/es/error/is-error.js';
import 'core-js/es/iterator/index.js';
import 'core-js/es/map/index.js';
import 'core-js/es/object/group-by.js';
import 'core-js/es/promise/try.js';
import 'core-js/es/promise/with-resolvers.js';
import 'core-js/es/regexp/escape.js';
import 'core-js/es/set/index.js';
import 'core-js/es/typed-array/from-base64.js';
import 'core-js/es/typed-array/from-hex.js';
import 'core-js/es/typed-array/to-base64.js';
import 'core-js/es/typed-array/to-hex.js';
import 'core-js/es/weak-map/index.js';
import { readFileSync } from 'node:fs';
import module from 'node:module';
import { isMainThread } from 'node:worker_threads';
import type { SafeStorage } from 'electron';

/** The calls of the substitute's `safeStorage`, which Electron 46 has replaced. */
interface SyncStorage {
  encryptString(text: string): Buffer;
  decryptString(sealed: Buffer): string;
}

// Without a cache, a start is only slower.
module.enableCompileCache = () => ({ status: 0 });

// After the thread's name, the 12th and 13th fields count its CPU time in ticks of 10 ms.
process.threadCpuUsage = () => {
  const stat = readFileSync('/proc/thread-self/stat', 'latin1');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return { user: Number(fields[11]) * 10_000, system: Number(fields[12]) * 10_000 };
};

if (process.type === 'browser' && isMainThread) {
  const { safeStorage } = module.createRequire(import.meta.url)('electron') as { safeStorage: SyncStorage };
  Object.assign(safeStorage, {
    encryptStringAsync: async (text) => safeStorage.encryptString(text),
    decryptStringAsync: async (sealed) => ({ result: safeStorage.decryptString(sealed), shouldReEncrypt: false }),
  } satisfies Partial<SafeStorage>);
}
