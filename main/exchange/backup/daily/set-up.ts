/** Prepares the set that this device writes. Only this file creates a set, and only on the user's request. */
import { createHash } from 'node:crypto';
import { readFile, realpath, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { syncFolder, writeDurably } from '../../../base/disk/durable.ts';
import { containsPath } from '../../../base/disk/paths.ts';
import { t } from '../../../shared/messages/backups.ts';
import {
  makeFolderWithoutParents,
  markerFile,
  readSetMarker,
  requireFolder,
  listBackupSets,
  type Marker,
} from './backup-set.ts';
import { BACKUP_KEY_FILE, plainSetName, SET_FORMAT } from './layout.ts';
import { explained } from './run.ts';
import type { BackupSettings } from './settings.ts';

const TAG_CHARS = 8;

type Key = NonNullable<BackupSettings['key']>;

export interface SetChoice {
  readonly dir: string;
  /** False if `dir` was not chosen just now. The present set must then be there, which shows that its drive is. */
  readonly isChosen: boolean;
  readonly dataDir: string;
  readonly owner: string;
  readonly names: Pick<Marker, 'team' | 'device'>;
  /** `null` switches encryption off, and `undefined` leaves it as it is. */
  readonly passphrase: string | null | undefined;
  readonly present: BackupSettings | undefined;
}

/** @throws ApiError `BAD_REQUEST`. */
export async function prepareSet(
  choice: SetChoice,
): Promise<Pick<BackupSettings, 'set' | 'key'> & { readonly isNew: boolean }> {
  const { dir, owner, names, present } = choice;
  try {
    await prepareFolder(choice);
    if (!choice.isChosen && (await readSetMarker(join(dir, present?.set ?? '')))?.owner !== owner)
      throw new ApiError('BAD_REQUEST', t.phrase('folderMissing', { dir }));
    const key = await keyFor(choice);
    const name = setName(owner, key?.identity);
    const set = join(dir, name);
    await makeFolderWithoutParents(set);
    const isNew = (await readSetMarker(set)) === undefined;
    if (key !== undefined) await writeDurably(join(set, BACKUP_KEY_FILE), Buffer.from(key.file, 'base64'));
    await markerFile(set).write({ format: SET_FORMAT, owner, ...(key === undefined && names) });
    await syncFolder(dir);
    return { set: name, key, isNew };
  } catch (thrown) {
    const error = explained(thrown, dir);
    throw error instanceof ApiError ? new ApiError('BAD_REQUEST', error.phrase ?? error.message) : error;
  }
}

/** Creates a new folder inside an existing one. The present folder is never created, because its drive may be missing. */
async function prepareFolder({ dir, dataDir, present }: SetChoice): Promise<void> {
  const isNew = dir !== present?.dir && (await stat(dir).catch(() => undefined)) === undefined;
  const existing = isNew ? dirname(dir) : dir;
  await requireFolder(existing);
  if (containsPath(await realpath(dataDir), await realpath(existing)))
    throw new ApiError('BAD_REQUEST', t.phrase('insideDataFolder'));
  if (!isNew) return;
  await makeFolderWithoutParents(dir);
  await syncFolder(existing);
}

/** A new passphrase locks the same identity, so it also opens the earlier backups of the set. */
async function keyFor({ dir, owner, passphrase, present }: SetChoice): Promise<Key | undefined> {
  if (passphrase === null) return undefined;
  if (passphrase === undefined) return present?.key;
  const { lockIdentity, newAgeIdentity } = await import('./age.ts');
  const identity =
    present?.key?.identity ?? (await earlierIdentity(dir, owner, passphrase)) ?? (await newAgeIdentity());
  return { identity, file: Buffer.from(await lockIdentity(identity, passphrase)).toString('base64') };
}

/** Finds this device's set with the same passphrase, so that switching backups off and on stores no file twice. */
async function earlierIdentity(dir: string, owner: string, passphrase: string): Promise<string | undefined> {
  const { unlockIdentity } = await import('./age.ts');
  for (const set of await listBackupSets(dir)) {
    if (!basename(set).startsWith(`${plainSetName(owner)}-`)) continue;
    const identity = await readFile(join(set, BACKUP_KEY_FILE))
      .then((file) => unlockIdentity(file, passphrase))
      .catch(() => undefined);
    if (identity !== undefined) return identity;
  }
  return undefined;
}

/** Each owner and each identity has its own set, so a run never meets files that it does not understand. */
function setName(owner: string, identity: string | undefined): string {
  const plain = plainSetName(owner);
  return identity === undefined
    ? plain
    : `${plain}-${createHash('sha256').update(identity).digest('hex').slice(0, TAG_CHARS)}`;
}
