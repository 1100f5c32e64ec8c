/**
 * Writes that never strand a person: with a quorum if there is one, else on this device alone with
 * hints for the others (`w=any`), which the screen then says plainly. Both attempts are one write:
 * they carry one write id, so a first attempt that reached somebody all the same makes no conflict.
 */
import type { KeyName, Params, ReadResult, WriteResult } from '../../main/contract/index.ts';
import { newWriteId } from '../../main/shared/write-id.ts';
import { isCode, type Client } from './client.ts';

/** Give the write id of an attempt that failed to go on with it. */
export async function putOrHere(client: Pick<Client, 'put'>, params: Params<'put'>): Promise<WriteResult> {
  const put = { writeId: newWriteId(), ...params };
  const result = await client.put(put).catch((error: unknown) => {
    if (!isCode(error, 'QUORUM_UNREACHABLE')) throw error;
    return client.put({ ...put, w: 'any' });
  });
  remember(client, params, result);
  return result;
}

/** Whether nobody has written to a key since this window did: phones and other windows write as the same device. */
export function isWrittenHere(client: object, name: KeyName, { context }: ReadResult): boolean {
  return lastWrites.get(client)?.get(idOf(name)) === context;
}

/** By client and key, the contexts of this window's last writes. */
const lastWrites = new WeakMap<object, Map<string, string>>();
const LAST_WRITES_MAX = 1_000;

function remember(client: object, name: KeyName, { context }: WriteResult): void {
  const known = lastWrites.get(client) ?? new Map<string, string>();
  lastWrites.set(client, known);
  known.delete(idOf(name));
  known.set(idOf(name), context);
  const [oldest] = known.keys();
  if (known.size > LAST_WRITES_MAX && oldest !== undefined) known.delete(oldest);
}

function idOf({ bucket, key }: KeyName): string {
  return JSON.stringify([bucket, key]);
}

export async function deleteOrHere(client: Pick<Client, 'delete'>, params: Params<'delete'>): Promise<WriteResult> {
  const deletion = { writeId: newWriteId(), ...params };
  try {
    return await client.delete(deletion);
  } catch (error) {
    if (!isCode(error, 'QUORUM_UNREACHABLE')) throw error;
  }
  return client.delete({ ...deletion, w: 'any' });
}
