/**
 * Reads that answer as well as they can: without a quorum, with what one device has. With `here`, a value that
 * this device holds is the answer, and asks nobody; it may be marked as maybe stale, and is to be read again.
 */
import type { Api, HistoryResult, KeyName, ReadResult } from '../../main/contract/index.ts';
import { isCode, type Client } from './client.ts';

export const NOTHING_READ: ReadResult = { context: '', siblings: [], replies: [], needed: 0, acks: 0 };

export interface ReadChoice {
  readonly r?: 'one';
  readonly here?: true;
}

export async function readKey(
  client: Pick<Client, 'get'>,
  name: KeyName,
  choice: ReadChoice = {},
): Promise<ReadResult> {
  try {
    return await client.get({ ...name, ...choice });
  } catch (error) {
    if (isCode(error, 'NOT_FOUND')) return NOTHING_READ;
    if (choice.r === undefined && isCode(error, 'QUORUM_UNREACHABLE'))
      return readKey(client, name, { ...choice, r: 'one' });
    throw error;
  }
}

/** The device where somebody has the key open merges first. */
export async function merged(
  client: Pick<Client, 'get' | 'mergeItself'>,
  { bucket, key }: KeyName,
  read: ReadResult,
): Promise<ReadResult> {
  if (read.siblings.length < 2) return read;
  const { isOne } = await client.mergeItself({ bucket, key }).catch(() => ({ isOne: false }));
  return isOne ? readKey(client, { bucket, key }) : read;
}

/** Where nobody who is there can tell whether the title is taken, it is written as a new one: what others have under it stays beside it. */
export async function readTarget(client: Pick<Client, 'get'>, to: KeyName): Promise<ReadResult> {
  try {
    return await readKey(client, to);
  } catch (error) {
    if (isCode(error, 'QUORUM_UNREACHABLE')) return NOTHING_READ;
    throw error;
  }
}

/** Earlier versions, also those beyond the number that the folder keeps. Without a quorum, what can be had; the answer names who may have more. */
export async function readHistory(api: Pick<Api, 'history'>, { bucket, key }: KeyName): Promise<HistoryResult> {
  const wanted = { bucket, key, withOlder: true } as const;
  try {
    return await api.history(wanted);
  } catch (error) {
    if (!isCode(error, 'QUORUM_UNREACHABLE')) throw error;
  }
  return api.history({ ...wanted, r: 'one' });
}

/**
 * @param isBegun Somebody asked for this key as a new one. It can be written where nobody can tell
 * whether there is one already: without a context a write replaces nothing.
 */
export async function readOrBegin(client: Pick<Client, 'get'>, name: KeyName, isBegun: boolean): Promise<ReadResult> {
  try {
    return await readKey(client, name, { here: true });
  } catch (error) {
    if (isBegun && isCode(error, 'QUORUM_UNREACHABLE')) return NOTHING_READ;
    throw error;
  }
}
