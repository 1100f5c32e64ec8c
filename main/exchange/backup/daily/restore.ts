/** Reads a backup as an ordinary export: decrypted, and with the contents of its files. It needs only the set's folder. */
import { readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { ApiError } from '../../../contract/api-error.ts';
import { codeOf, hashOfFile } from '../../../base/disk/local-file.ts';
import { t } from '../../../shared/messages/backups.ts';
import { LINE_BYTES_MAX } from '../backup-line.ts';
import type { StoredRecords } from '../stored-records.ts';
import { markerOf, receiptOf } from './backup-set.ts';
import type { Cipher } from './cipher.ts';
import { cipherOf } from './set-cipher.ts';
import { AGE_EXTENSION, backupNameOf, KEY_FILE } from './layout.ts';
import { linesOf, readPart } from './stored-parts.ts';

export interface UnlockedBackup {
  readonly file: string;
  readonly sha256: string;
  /** The age identity of an encrypted backup. */
  readonly identity: string | undefined;
}

/** @throws ApiError `NOT_FOUND`, or `BAD_REQUEST` for a wrong passphrase or a damaged backup. */
export async function unlockBackup(file: string, passphrase: string | undefined): Promise<UnlockedBackup> {
  const set = dirname(file);
  const sha256 = await hashOf(file);
  await markerOf(set).catch(unreadable(file)); // Throws for a later format.
  const identity = file.endsWith(AGE_EXTENSION) ? await identityOf(set, passphrase) : undefined;
  const stem = backupNameOf(basename(file))?.stem;
  const receipt = stem === undefined ? undefined : await receiptOf(set, stem).catch(unreadable(file));
  // A changed byte in a plain backup would otherwise be imported as a value.
  if (receipt !== undefined && receipt.sha256 !== sha256)
    throw new ApiError('BAD_REQUEST', t.phrase('damaged', { file }));
  return { file, sha256, identity };
}

/** @throws ApiError if the file is gone, or has changed since it was unlocked. */
export async function openBackup({ file, sha256, identity }: UnlockedBackup): Promise<StoredRecords> {
  if ((await hashOf(file)) !== sha256) throw new ApiError('BAD_REQUEST', t.phrase('damaged', { file }));
  if (identity === undefined && file.endsWith(AGE_EXTENSION))
    throw new ApiError('BAD_REQUEST', t.phrase('passphraseNeeded'));
  let lacksSome = false;
  const lines = expanded(file, await cipherOf(identity), () => (lacksSome = true));
  return { lines, warnings: [], lacksSome: () => lacksSome, close: async () => void (await lines.return()) };
}

async function hashOf(file: string): Promise<string> {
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

async function identityOf(set: string, passphrase: string | undefined): Promise<string> {
  if (passphrase === undefined) throw new ApiError('BAD_REQUEST', t.phrase('passphraseNeeded'));
  const file = join(set, KEY_FILE);
  const { unlockIdentity } = await import('./age.ts');
  const identity = await readFile(file)
    .then((bytes) => unlockIdentity(bytes, passphrase))
    .catch(() => Promise.reject(new ApiError('BAD_REQUEST', t.phrase('keyUnreadable', { file }))));
  if (identity === undefined) throw new ApiError('BAD_REQUEST', t.phrase('wrongPassphrase'));
  return identity;
}

async function* expanded(file: string, cipher: Cipher, onMissing: () => void): AsyncGenerator<string, void> {
  try {
    for await (const { hashes, expand } of linesOf(file, cipher)) {
      const contents = await contentsOf(dirname(file), cipher, hashes);
      if (contents === undefined) onMissing();
      // The empty line keeps the numbers of the others, by which an interrupted restore continues.
      yield contents === undefined ? '\n' : expand(contents);
    }
  } catch {
    // The import keeps the lines that were read, and reports the rest as damaged.
    onMissing();
  }
}

/** Returns `undefined` if one of them is missing or damaged, or if they would not fit into a line. */
async function contentsOf(set: string, cipher: Cipher, hashes: readonly Buffer[]): Promise<Buffer[] | undefined> {
  const contents: Buffer[] = [];
  let room = LINE_BYTES_MAX;
  for (const hash of hashes) {
    const bytes = await readPart(set, cipher, hash);
    if (bytes === undefined || bytes.length > room) return undefined;
    room -= bytes.length;
    contents.push(bytes);
  }
  return contents;
}
