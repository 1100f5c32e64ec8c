/** The window's writes. They use the member's offline fallback, so a user can always save. */
import type { KeyName, Params, WriteResult } from '../../main/contract/index.ts';
import { newWriteId } from '../../main/shared/write-id.ts';
import { keyId } from '../../main/shared/same-key.ts';
import type { Client } from './client.ts';

/** To retry a failed write, pass its write id again. */
export async function putWithFallback(client: Pick<Client, 'put'>, params: Params<'put'>): Promise<WriteResult> {
  const result = await client.put({ writeId: newWriteId(), ...params, fallback: true });
  rememberWrite(client, params, result);
  return result;
}

export function deleteWithFallback(client: Pick<Client, 'delete'>, params: Params<'delete'>): Promise<WriteResult> {
  return client.delete({ writeId: newWriteId(), ...params, fallback: true });
}

/** The contexts of this window's latest writes, by client and key. */
const lastWrites = new WeakMap<object, Map<string, string>>();
const LAST_WRITES_MAX = 1_000;

/** Identifies this window's own last write. Its author would not, since phones and other windows share the device. */
export function lastWriteContext(client: object, name: KeyName): string | undefined {
  return lastWrites.get(client)?.get(keyId(name));
}

export function rememberWrite(client: object, name: KeyName, { context }: WriteResult): void {
  const known = lastWrites.get(client) ?? new Map<string, string>();
  lastWrites.set(client, known);
  known.delete(keyId(name));
  known.set(keyId(name), context);
  const [oldest] = known.keys();
  if (known.size > LAST_WRITES_MAX && oldest !== undefined) known.delete(oldest);
}
