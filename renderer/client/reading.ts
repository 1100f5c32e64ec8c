/** The window's reads for special cases. The basic ones are in `main/shared/reads.ts`. */
import type { KeyName, ReadResult } from '../../main/contract/index.ts';
import { languageOf } from '../../main/shared/content-type.ts';
import { hasCode, NOTHING_READ, readKey } from '../../main/shared/reads.ts';
import type { Client } from './client.ts';

/**
 * Asks the member to merge the siblings now, and reads again if that succeeds. A reader cannot merge. A record that
 * stays in conflict is read again for its disputed fields.
 */
export async function merged(
  { client, isReader }: { readonly client: Pick<Client, 'get' | 'mergeItself'>; readonly isReader: boolean },
  { bucket, key }: KeyName,
  read: ReadResult,
): Promise<ReadResult> {
  if (read.siblings.length < 2) return read;
  const merging = isReader ? undefined : await client.mergeItself({ bucket, key }).catch(() => undefined);
  if (read.siblings.every(({ contentType }) => languageOf(contentType) === 'json'))
    return readKey(client, { bucket, key }, { inConflict: true });
  return merging?.isOne === true ? readKey(client, { bucket, key }) : read;
}

/**
 * Reads the destination of a write. A key that only offline or slow devices have counts as new, and its value survives
 * as a sibling.
 */
export function readTarget(client: Pick<Client, 'get'>, to: KeyName): Promise<ReadResult> {
  return readKey(client, to, { skipsSlow: true }).catch(newIfUnreachable);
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
