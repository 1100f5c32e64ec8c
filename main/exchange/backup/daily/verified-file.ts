/** Writes a file that gets its name only after it was synced, read back and compared. */
import { createHash } from 'node:crypto';
import { rm, stat, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { temporaryIn } from '../../../base/disk/durable.ts';
import { streamHashedChunks } from '../../../base/disk/local-file.ts';
import { hashed } from '../../../base/formats/content-hash.ts';
import { t } from '../../../shared/messages/backups.ts';
import type { Cipher } from './cipher.ts';
import type { Chunks } from '../../../base/runtime/block-file.ts';
import { renameWithRetry } from '../../../base/disk/rename.ts';

export interface Writing {
  readonly cipher: Cipher;
  readonly signal: AbortSignal;
  /** Called before these bytes are written. It throws if there is no room for them. */
  readonly onBytes: (count: number) => void;
}

/** The size and hash of a file as it is stored. */
export interface Verified {
  readonly bytes: number;
  readonly sha256: string;
}

/** The caller syncs the folder. @param beforeRename Runs when the file is known to be good. */
export async function writeVerified(
  path: string,
  plain: Chunks,
  { cipher, signal, onBytes }: Writing,
  beforeRename?: (file: Verified, temporary: string) => Promise<void>,
): Promise<Verified> {
  const temporary = temporaryIn(dirname(path));
  const written = createHash('sha256');
  const read = createHash('sha256');
  const stored = createHash('sha256');
  try {
    const chunks = cipher.encrypt(hashed(plain, written, onBytes));
    await writeFile(temporary, chunks, { flush: true, flag: 'wx', mode: 0o600, signal });
    try {
      for await (const chunk of cipher.decrypt(streamHashedChunks(temporary, stored, signal))) read.update(chunk);
    } catch {
      signal.throwIfAborted();
      throw notVerified();
    }
    if (!read.digest().equals(written.digest())) throw notVerified();
    const verified = { bytes: (await stat(temporary)).size, sha256: stored.digest('hex') };
    await beforeRename?.(verified, temporary);
    await renameWithRetry(temporary, path);
    return verified;
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => undefined);
    throw error;
  }
}

function notVerified(): ApiError {
  return new ApiError('INTERNAL', t.phrase('notVerified'));
}
