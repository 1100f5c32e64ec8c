/** Holds the keys that an import writes in the key order. Only its read shows which keys those are, since records move. */
import type { KeyOrder } from '../../base/engine/key-order.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName } from '../../contract/index.ts';
import { t } from '../../shared/messages/errors.ts';
import { keyId } from '../../shared/same-key.ts';

export interface PreparedWrite<T> {
  readonly targets: readonly KeyName[];
  readonly write: () => Promise<T>;
}

/** A third attempt is needed only if a record moves between the first two. */
const ATTEMPTS_MAX = 8;

/** Repeats `read` with further keys held, until they include its targets. @throws ApiError `CHANGED_MEANWHILE`. */
export async function withHeldTargets<T>(
  keyOrder: KeyOrder,
  expected: readonly KeyName[],
  read: () => Promise<PreparedWrite<T>>,
): Promise<T> {
  const held = new Map(expected.map((name) => [keyId(name), name]));
  for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt += 1) {
    const done = await keyOrder.run([...held.values()], async () => {
      const { targets, write } = await read();
      if (targets.every((name) => held.has(keyId(name)))) return { result: await write() };
      for (const name of targets) held.set(keyId(name), name);
      return undefined;
    });
    if (done !== undefined) return done.result;
  }
  throw new ApiError('CHANGED_MEANWHILE', t.phrase('changedMeanwhile'));
}
