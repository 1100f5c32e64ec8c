/** Counts pending work in the thread pool that `process.getActiveResourcesInfo` does not list. */
import fs from 'node:fs';
import { createRequire, syncBuiltinESMExports } from 'node:module';
import { createGzip } from 'node:zlib';

/** The native part of a zlib stream. */
type ZlibHandle = Record<'init' | 'write' | 'close', (this: ZlibHandle, ...args: unknown[]) => unknown>;

const busyHandles = new Set<ZlibHandle>();
let pending = 0;

export function countUnlisted(): number {
  return pending + busyHandles.size;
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

// LevelDB's native calls also cover the stores that a member opens by itself, such as an archive.
const level = createRequire(import.meta.url)('classic-level/binding.js') as Record<
  string,
  (...args: unknown[]) => unknown
>;
for (const [name, real] of Object.entries(level))
  level[name] = (...args) => {
    const result = real(...args);
    return result instanceof Promise ? trackUnlisted(result) : result;
  };

// A zlib stream may wait for its reader in the middle of a chunk, so only its native writes count. Each ends with the
// callback that `init` has received, or with `close` after an error.
const sample = createGzip();
const handles = Reflect.getPrototypeOf(Reflect.get(sample, '_handle') as ZlibHandle) as ZlibHandle;
sample.close();
const { init, write, close } = handles;
handles.init = function (...args) {
  const trackCallback = (arg: unknown): unknown => {
    if (typeof arg !== 'function') return arg;
    return function (this: ZlibHandle) {
      busyHandles.delete(this);
      Reflect.apply(arg, this, []);
    };
  };
  return init.apply(this, args.map(trackCallback));
};
handles.write = function (...args) {
  busyHandles.add(this);
  return write.apply(this, args);
};
handles.close = function (...args) {
  busyHandles.delete(this);
  return close.apply(this, args);
};
