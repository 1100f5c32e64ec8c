/** Gives the devices of a virtual team real stores, for tests of their files or of the rows that they read. */
import type { Parts } from '../../main/base/engine/engine.ts';
import { openStore } from '../../storage/index.ts';
import { trackUnlisted } from './unlisted-work.ts';

/** An `adapt` option. Such a device can stop, but not `crash`. */
export function withDiskStores(parts: Parts): Parts {
  return {
    ...parts,
    async openStore(dir, key) {
      const store = await trackUnlisted(openStore({ dir, key, purgeFreeBytes: 0 }));
      trackCalls(store.changes);
      return trackCalls(store);
    },
  };
}

/** Virtual time must stand still while LevelDB works. */
function trackCalls<T extends object>(target: T): T {
  for (let from: object = target; from !== Object.prototype; from = Reflect.getPrototypeOf(from)!)
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(from))) {
      if (typeof value !== 'function' || name === 'constructor' || Object.hasOwn(target, name)) continue;
      Reflect.set(target, name, (...args: unknown[]) => {
        const result: unknown = Reflect.apply(value, target, args);
        return result instanceof Promise ? trackUnlisted(result) : result;
      });
    }
  return target;
}
