/** Reads a backup as an ordinary export: decrypted, and with the contents of its files. It needs only the set's folder. */
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { codeOf, hashOfFile } from '../../../base/disk/local-file.ts';
import { t } from '../../../shared/messages/backups.ts';
import type { BackupDamage, Params } from '../../../contract/index.ts';
import type { StoredRecords } from '../stored-records.ts';
import { readSetMarker, readBackupReceipt, type Receipt } from './backup-set.ts';
import type { Cipher } from './cipher.ts';
import { loadSetCipher } from './set-cipher.ts';
import { AGE_EXTENSION, backupNameOf, BACKUP_KEY_FILE, lineIndexPath } from './layout.ts';
import { BackupReader, type Salvage } from './backup-reader.ts';
import { expectedLines } from './line-index.ts';

export interface UnlockedBackup {
  readonly file: string;
  readonly sha256: string;
  /** The age identity of an encrypted backup. */
  readonly identity: string | undefined;
}

export interface OpenBackup extends Pick<StoredRecords, 'lines' | 'close'> {
  /** Valid after `lines` has been read. */
  readonly damage: () => BackupDamage | undefined;
}

/** @throws ApiError `NOT_FOUND`, or `BAD_REQUEST` for a wrong passphrase or, without `salvage`, a damaged backup. */
export async function unlockBackup({
  file,
  passphrase,
  salvage = false,
}: Params<'restoreBackup'>): Promise<UnlockedBackup> {
  const set = dirname(file);
  const sha256 = await hashBackupFile(file);
  await readSetMarker(set).catch(unreadable(file)); // Throws for a later format.
  const identity = file.endsWith(AGE_EXTENSION) ? await unlockSetIdentity(set, passphrase) : undefined;
  if (!salvage && (await differingReceipt(file, sha256)) !== undefined)
    throw new ApiError('BAD_REQUEST', t.phrase('salvageable', { file }));
  return { file, sha256, identity };
}

/** @throws ApiError if the file is gone, or has changed since it was unlocked. */
export async function openBackup({ file, sha256, identity }: UnlockedBackup): Promise<OpenBackup> {
  if ((await hashBackupFile(file)) !== sha256) throw new ApiError('BAD_REQUEST', t.phrase('damaged', { file }));
  if (identity === undefined && file.endsWith(AGE_EXTENSION))
    throw new ApiError('BAD_REQUEST', t.phrase('passphraseNeeded'));
  const cipher = await loadSetCipher(identity);
  const reader = new BackupReader(file, cipher, await prepareSalvage(file, sha256, cipher));
  const lines = reader.lines();
  return { lines, damage: () => reader.damage, close: async () => void (await lines.return()) };
}

/** Returns `undefined` if the backup matches its receipt, or has none. */
async function differingReceipt(file: string, sha256: string): Promise<(Receipt & { stem: string }) | undefined> {
  const stem = backupNameOf(basename(file))?.stem;
  if (stem === undefined) return undefined;
  const receipt = await readBackupReceipt(dirname(file), stem).catch(unreadable(file));
  return receipt === undefined || receipt.sha256 === sha256 ? undefined : { ...receipt, stem };
}

async function prepareSalvage(file: string, sha256: string, cipher: Cipher): Promise<Salvage | undefined> {
  const receipt = await differingReceipt(file, sha256);
  if (receipt === undefined) return undefined;
  const index = lineIndexPath(dirname(file), receipt.stem);
  const isIntact = (await hashOfFile(index).catch(() => null)) === receipt.linesSha256;
  return { expected: isIntact ? await expectedLines(index, cipher).catch(unreadable(file)) : undefined };
}

async function hashBackupFile(file: string): Promise<string> {
  const found = await stat(file).catch(() => undefined);
  if (found?.isFile() !== true) throw new ApiError('NOT_FOUND', t.phrase('noSuchBackup', { file }));
  return hashOfFile(file, new AbortController().signal).catch(unreadable(file));
}

function unreadable(file: string): (error: unknown) => never {
  return (error) => {
    throw error instanceof ApiError
      ? error
      : new ApiError('BAD_REQUEST', t.phrase('unreadable', { file, reason: codeOf(error) }));
  };
}

async function unlockSetIdentity(set: string, passphrase: string | undefined): Promise<string> {
  if (passphrase === undefined) throw new ApiError('BAD_REQUEST', t.phrase('passphraseNeeded'));
  const file = join(set, BACKUP_KEY_FILE);
  const { unlockIdentity } = await import('./age.ts');
  const identity = await readFile(file)
    .then((bytes) => unlockIdentity(bytes, passphrase))
    .catch(() => Promise.reject(new ApiError('BAD_REQUEST', t.phrase('keyUnreadable', { file }))));
  if (identity === undefined) throw new ApiError('BAD_REQUEST', t.phrase('wrongPassphrase'));
  return identity;
}
