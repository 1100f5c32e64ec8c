/** The window's reads for special cases. The basic ones are in `main/shared/reads.ts`. */
import type { KeyName, ReadResult, SavedBy, Status } from '../../main/contract/index.ts';
import { languageOf } from '../../main/shared/content-type.ts';
import { hasCode, NOTHING_READ, readKey } from '../../main/shared/reads.ts';
import type { Client } from './client.ts';

/**
 * Asks the member to merge the siblings now, and reads again. A reader cannot merge. A conflict that stays comes with
 * the context of each sibling, and with a record's disputed fields.
 * @param ownContext The context of the version on screen.
 * @param savedBy The device whose version to find, if none is on screen yet.
 */
export async function merged(
  { client, isReader }: { readonly client: Pick<Client, 'get' | 'mergeItself'>; readonly isReader: boolean },
  { bucket, key }: KeyName,
  read: ReadResult,
  ownContext = '',
  savedBy?: SavedBy,
): Promise<ReadResult> {
  if (read.siblings.length < 2) return read;
  const name = { bucket, key };
  const inConflict = read.siblings.every(({ contentType }) => languageOf(contentType) === 'json');
  if (isReader) return inConflict ? readKey(client, name, { inConflict }) : read;
  await client.mergeItself(name).catch(() => undefined);
  return readKey(client, name, {
    contexts: true,
    ...(ownContext !== '' && { ownContext }),
    ...(savedBy && { savedBy }),
    ...(inConflict && { inConflict }),
  });
}

/**
 * Reads the destination of a write. A key that only offline or slow devices have counts as new, and its value survives
 * as a sibling.
 */
export function readTarget(client: Pick<Client, 'get'>, to: KeyName): Promise<ReadResult> {
  return readKey(client, to, { skipsSlow: true }).catch(newIfUnreachable);
}

/**
 * Reads the key of a new row. A joining device that is alone cannot prove a key absent, so it takes the key as new,
 * provided that an existing value would survive as a sibling.
 */
export function readNewRow(
  {
    client,
    status,
  }: { readonly client: Pick<Client, 'get' | 'getBucket'>; readonly status: Pick<Status, 'membership'> | null },
  name: KeyName,
): Promise<ReadResult> {
  return readKey(client, name).catch(async (error: unknown) => {
    if (status?.membership?.status !== 'joining') throw error;
    if ((await client.getBucket({ bucket: name.bucket })).resolution === 'lww') throw error;
    return newIfUnreachable(error);
  });
}

/** @param isBegun The user asked for a new key, which can be written even if no owner is reachable. */
export function readOrBegin(client: Pick<Client, 'get'>, name: KeyName, isBegun: boolean): Promise<ReadResult> {
  return isBegun
    ? readKey(client, name, { here: true, r: 'one', skipsSlow: true }).catch(newIfUnreachable)
    : readKey(client, name, { here: true });
}

function newIfUnreachable(error: unknown): ReadResult {
  if (hasCode(error, 'QUORUM_UNREACHABLE')) return NOTHING_READ;
  throw error;
}
