/** One run: checks the drive, writes a backup, and then thins the set. */
import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { codeOf } from '../../../base/disk/local-file.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import type { Log } from '../../../base/runtime/scope.ts';
import { roomForFiles } from '../../../data/files/disk-room.ts';
import { t } from '../../../shared/messages/backups.ts';
import { readSetMarker } from './backup-set.ts';
import { loadSetCipher } from './set-cipher.ts';
import { removeUnused, thin } from './clean-set.ts';
import type { BackupSettings } from './settings.ts';
import { writeBackup, type WrittenBackup } from './write-backup.ts';

export interface RunInit {
  readonly settings: BackupSettings;
  readonly engine: Engine;
  readonly dataDir: string;
  readonly wallMs: number;
  readonly signal: AbortSignal;
  readonly log: Log;
  readonly onKey: () => void;
  /** Called when the backup counts, before older ones are removed. */
  readonly onVerified: (backup: WrittenBackup) => Promise<void>;
  /** True while a restore reads files that thinning might remove. */
  readonly isRestoring: () => boolean;
}

/** @throws ApiError with a cause that the user can act on. */
export async function runBackup(init: RunInit): Promise<void> {
  const { settings, signal, log } = init;
  const { dir, keep, key } = settings;
  const set = join(dir, settings.set);
  const isThere = async (): Promise<boolean> => (await readSetMarker(set))?.owner === settings.owner;
  const missing = new ApiError('NOT_FOUND', t.phrase('folderMissing', { dir }));
  if (!(await isThere().catch((error: unknown) => Promise.reject(explained(error, dir))))) throw missing;
  const cipher = await loadSetCipher(key?.identity);
  const clean = async (work: () => Promise<void>): Promise<void> => {
    if (init.isRestoring()) return;
    await work().catch((error: unknown) => log('warn', 'Old backups could not be removed.', { err: error }));
  };
  try {
    const keyFile = key && Buffer.from(key.file, 'base64');
    await init.onVerified(
      await writeBackup({ ...init, set, cipher, keyFile, onBytes: await createDiskSpaceGuard(set, init) }),
    );
  } catch (error) {
    if (!(await isThere().catch(() => false))) throw missing;
    // After other failures the new parts stay, so that the next run continues.
    if (isFull(error)) await clean(() => removeUnused(set, cipher, signal));
    throw explained(error, dir);
  }
  await clean(async () => {
    await thin(set, keep);
    await removeUnused(set, cipher, signal);
  });
}

/** On the disk of the data folder, a backup leaves the reserve that the store needs. */
async function createDiskSpaceGuard(set: string, { dataDir }: RunInit): Promise<(bytes: number) => void> {
  const [own, data] = await Promise.all([stat(set), stat(dataDir)]);
  let room = own.dev === data.dev ? await roomForFiles(set) : Infinity;
  return (bytes) => {
    room -= bytes;
    if (room < 0) throw Object.assign(new Error('The reserve of the disk is reached.'), { code: 'ENOSPC' });
  };
}

function isFull(error: unknown): boolean {
  return ['ENOSPC', 'EDQUOT'].includes(codeOf(error));
}

/** Converts the errors of the file system. */
export function explained(error: unknown, dir: string): unknown {
  if (isFull(error)) return new ApiError('STORE_READ_ONLY', t.phrase('diskFull', { dir }));
  if (['EACCES', 'EPERM', 'EROFS'].includes(codeOf(error)))
    return new ApiError('STORE_READ_ONLY', t.phrase('notWritable', { dir }));
  if (error instanceof Error && 'syscall' in error)
    return new ApiError('STORE_READ_ONLY', t.phrase('diskFailed', { dir, reason: codeOf(error) }));
  return error;
}
