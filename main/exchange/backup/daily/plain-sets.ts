/** Finds and deletes the unencrypted sets that an encrypted set has replaced. */
import { readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hashOfFile } from '../../../base/disk/local-file.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { t } from '../../../shared/messages/backups.ts';
import { listStoredBackups, readSetMarker } from './backup-set.ts';
import { removeSet } from './clean-set.ts';
import { BACKUP_KEY_FILE, plainSetName } from './layout.ts';
import { explained } from './run.ts';
import { loadSetCipher } from './set-cipher.ts';
import type { BackupSettings } from './settings.ts';
import { readBackupLines, readPart } from './stored-parts.ts';

/**
 * Returns `plainSets` after an encrypted backup. The first one adds the plain set beside it, and later ones drop that
 * set if it is gone. Other folders may be on drives that are not connected.
 */
export async function findPlainSets({ dir, owner, last, plainSets }: BackupSettings): Promise<readonly string[]> {
  const beside = join(dir, plainSetName(owner));
  const others = plainSets?.filter((set) => set !== beside) ?? [];
  if (last !== undefined && plainSets?.includes(beside) === false) return others;
  return (await listStoredBackups(beside).catch(() => [])).length > 0 ? [...others, beside] : others;
}

/**
 * Deletes `plainSets`, and returns the error of each set that remains.
 * @throws ApiError `NOT_FOUND` unless the last encrypted backup is intact, with its key file and all files' contents.
 */
export async function deletePlainSets(
  settings: BackupSettings,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, unknown>> {
  if (settings.last?.withoutContents !== undefined) throw new ApiError('NOT_FOUND', t.phrase('encryptedLacksFiles'));
  if (!(await isLastIntact(settings, signal).catch(() => false)))
    throw new ApiError('NOT_FOUND', t.phrase('encryptedMissing', { dir: settings.dir }));
  const failed = new Map<string, unknown>();
  for (const set of settings.plainSets ?? [])
    await deleteOwnSet(set, settings, signal).catch((error: unknown) =>
      failed.set(set, explained(error, dirname(set))),
    );
  return failed;
}

async function deleteOwnSet(set: string, { dir, owner }: BackupSettings, signal: AbortSignal): Promise<void> {
  if ((await readSetMarker(set))?.owner === owner) return removeSet(set, await loadSetCipher(undefined), signal);
  // The drive of the encrypted set is connected, so a set that is missing there was deleted.
  if (set !== join(dir, plainSetName(owner)))
    throw new ApiError('NOT_FOUND', t.phrase('plainMissing', { dir: dirname(set) }));
}

async function isLastIntact({ dir, set, key, last }: BackupSettings, signal: AbortSignal): Promise<boolean> {
  const stored = (await listStoredBackups(join(dir, set))).find(({ file }) => file === last?.file);
  if (stored === undefined || stored.receipt?.sha256 !== (await hashOfFile(stored.file, signal))) return false;
  if (key?.file !== (await readFile(join(dir, set, BACKUP_KEY_FILE), 'base64'))) return false;
  const cipher = await loadSetCipher(key.identity);
  for await (const { hashes } of readBackupLines(stored.file, cipher))
    for (const hash of hashes) {
      signal.throwIfAborted();
      if ((await readPart(join(dir, set), cipher, hash)) === undefined) return false;
    }
  return true;
}
