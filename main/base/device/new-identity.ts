/**
 * `--new-identity` turns a copied data folder into a separate member. The records stay; the old member's key and state
 * are removed, and the device needs an invite to rejoin. It may only rejoin the team that owns the records.
 */
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Mutation, Store } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/membership.ts';
import { archivePath, OWN_MACHINE_FILE } from './data-dir.ts';

/** The team credentials are kept both in the store and in a file beside it. */
export const CREDENTIALS_ROW = 'team';
export const CREDENTIALS_FILE = 'team.charter';
const FORMER_TEAM_ROW = 'former-team';
/** The old member's rows: its record, clocks, boots and invites. */
const OWN_ROWS = ['self/', 'invite/'];
export const IDENTITY_KEY_FILE = 'identity.key';
/** Files inherited from the original folder. The token and `machine-id` are recreated at startup. */
const OWN_FILES = [CREDENTIALS_FILE, 'http-token', 'machine-id', OWN_MACHINE_FILE];

/**
 * Call with the store's lock held, before using the identity. Safe to repeat after a crash.
 * @param replaceKey Replaces a key file that holds the data key. By default, the file is only archived.
 */
export async function takeNewIdentity(
  dataDir: string,
  store: Store,
  replaceKey?: () => Promise<unknown>,
): Promise<void> {
  const [team] = await readMetaRows(store, CREDENTIALS_ROW);
  const own = (await Promise.all(OWN_ROWS.map((prefix) => store.meta(prefix)))).flat();
  const batch: Mutation[] = own.map(({ name }) => ({ kind: 'meta', name, bytes: undefined }));
  if (team !== undefined) {
    batch.push(
      { kind: 'meta', name: FORMER_TEAM_ROW, bytes: team },
      { kind: 'meta', name: CREDENTIALS_ROW, bytes: undefined },
    );
  }
  await store.commit(batch);
  // Move the key last. After a crash, an old key without a team can rejoin, but a team with a new key would be a member
  // that was never admitted.
  const key = join(dataDir, IDENTITY_KEY_FILE);
  if (replaceKey !== undefined) await replaceKey();
  else if (existsSync(key)) await archivePath(key, 'former');
  for (const file of OWN_FILES) await rm(join(dataDir, file), { force: true });
}

/** The credentials of the team whose records a previous identity left in this store. */
export async function formerTeam(store: Store): Promise<Uint8Array | undefined> {
  return (await readMetaRows(store, FORMER_TEAM_ROW))[0];
}

/** @throws ApiError `FOREIGN_RECORDS` if the stored records belong to another team. */
export function assertFormerTeam(
  former: { readonly id: string; readonly name: string } | undefined,
  teamId: string | undefined,
): void {
  if (former === undefined || former.id === teamId) return;
  throw new ApiError('FOREIGN_RECORDS', t.phrase('foreignRecords', { team: former.name }));
}

async function readMetaRows(store: Store, row: string): Promise<readonly Uint8Array[]> {
  return (await store.meta(row)).filter(({ name }) => name === row).map(({ bytes }) => bytes);
}
