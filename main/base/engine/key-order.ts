import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';

const queues = new WeakMap<object, Map<string, Promise<unknown>>>();

/** Runs the updates of one key at one member in sequence. Otherwise they would read the same version and become siblings. */
export function inKeyOrder<T>(member: object, name: KeyName, run: () => Promise<T>): Promise<T> {
  const lastByKey = queues.get(member) ?? new Map<string, Promise<unknown>>();
  queues.set(member, lastByKey);
  const id = keyId(name);
  const result = (lastByKey.get(id) ?? Promise.resolve()).then(run);
  const settled: Promise<unknown> = result
    .catch(() => undefined)
    .then(() => lastByKey.get(id) === settled && lastByKey.delete(id));
  lastByKey.set(id, settled);
  return result;
}
