/**
 * The keys of a data folder. `identity.key` holds the device key and, in version 2, these data keys:
 *
 *     1 if the first key is the folder's, else 0 │ secret 16 │ secret 16 …
 *
 * The other keys are retained for archived stores, and may repeat the folder's key. They outlast their archives, which
 * may only have been moved, until the user removes the protection. `identity.recovery` is a copy of the key file's
 * contents, encrypted with the folder's data key, so that the unlock words restore the same member:
 *
 *     "RINGREC1" │ key check in hex 32 │ the check again 32 │ nonce 24 │ ciphertext │ tag 16
 *
 * The member keeps the copy only while the key file holds its data key.
 */
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { decodeContents, DeviceKey, encodeContents, holdsDataKeys } from '../../../p2p/libp2p/keys/device-key.ts';
import { type Identity, newIdentity } from '../../../p2p/libp2p/keys/identity.ts';
import { DataKey, DATA_KEY_SECRET_BYTES } from '../../../storage/cipher/data-key.ts';
import { isPlainStore, keyCheckOf, mayNeedKey, takeLock } from '../../../storage/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import { messageOf } from '../../shared/message-of.ts';
import { t } from '../../shared/messages/membership.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import { writeDurably } from '../disk/durable.ts';
import type { KeyOpeners, KeyProtection, Recovery } from '../engine/engine.ts';
import { StartError } from '../engine/start-error.ts';
import { shellWord } from '../formats/shell-word.ts';
import { RECOVERY_FILE } from './data-dir-name.ts';
import { ARCHIVED_STORE, archivePath, CONVERSION_PREFIX, readIfExists, STORE_DIR } from './data-dir.ts';
import { IDENTITY_KEY_FILE } from './new-identity.ts';

const LOCK_DIR = 'lock';
const MAGIC = Buffer.from('RINGREC1');
const HEADER_BYTES = MAGIC.length + 64;
/** The repetition reveals a damaged check, which would refuse the right key. */
const CHECKS = /^([0-9a-f]{32})\1$/;

interface DataKeys {
  readonly current: DataKey | undefined;
  /** Starts with `current`, if there is one. */
  readonly all: readonly DataKey[];
}

/** An encrypted data folder could not be unlocked. Nothing in it was changed. */
export class FolderLockedError extends StartError {
  /** The cause on one line, without the advice for a terminal. */
  readonly reason: string;

  constructor(why: string, dataDir: string) {
    const paragraphs = [
      why,
      "The data folder is encrypted and hasn't been changed. To unlock it, enter this computer's 12 unlock words in the desktop app, or run:",
      `ringleaf start --recover --data-dir ${shellWord(dataDir)}`,
      "If you don't have the words, rename the data folder and rejoin the team with a new invite.",
    ];
    super(5, paragraphs.join('\n\n'));
    this.reason = why.replaceAll('\n\n', ' ');
  }
}

export class FolderKeys {
  readonly #dataDir: string;
  readonly #file: DeviceKey;
  readonly #changes = new SerialQueue();
  #keys: DataKeys;
  /** A conversion closes and renames the store, so a folder with data keys needs a lock of its own. */
  #releaseLock: (() => Promise<void>) | undefined;

  private constructor(dataDir: string, file: DeviceKey, keys: DataKeys) {
    this.#dataDir = dataDir;
    this.#file = file;
    this.#keys = keys;
  }

  /**
   * Verifies the key before it writes anything. For a folder without data keys, call with the store's lock held.
   * @throws FolderLockedError, StoreLockedError, or an error of `openers`.
   */
  static async open(dataDir: string, openers: KeyOpeners, recovery?: Recovery): Promise<FolderKeys> {
    if (recovery !== undefined) return FolderKeys.#recover(dataDir, recovery);
    const before = await readKeyFileFingerprint(dataDir);
    const check = await folderKeyCheck(dataDir);
    const file = await (check === undefined ? DeviceKey.open(dataDir, openers) : unlock(dataDir, openers, check));
    const keys = new FolderKeys(dataDir, file, await decodeKeys(file.dataKeys));
    if (keys.dataKeys.length === 0) {
      // A leftover copy would lock the folder if its store were lost. Encrypted archives may need the keys in it.
      await archivePath(join(dataDir, RECOVERY_FILE), 'former').catch(() => undefined);
      return keys;
    }
    return keys.#lockAnd(before, async () => {
      await file.removeTempFiles();
      // A full disk must not prevent the start. The next start tries again.
      await keys.#refresh().catch(() => undefined);
    });
  }

  static async #recover(dataDir: string, { key, passphrase }: Recovery): Promise<FolderKeys> {
    const before = await readKeyFileFingerprint(dataDir);
    await assertOpens(dataDir, key);
    const copy = await readCopy(dataDir, key);
    const contents = copy ?? encodeContents(await newIdentity(), encodeKeys({ current: key, all: [key] }));
    const file = await DeviceKey.from(dataDir, contents, { by: 'passphrase', passphrase });
    const keys = new FolderKeys(dataDir, file, await decodeKeys(file.dataKeys));
    return keys.#lockAnd(before, async () => {
      // The folder's own key file is not archived, because the lost passphrase would still open the data.
      await file.install(copy === undefined || !(await holdsDataKeys(dataDir)) ? 'former' : undefined);
      await keys.#saveCopy(file.identity);
    });
  }

  get identity(): Identity {
    return this.#file.identity;
  }

  get protectedBy(): KeyProtection['by'] | null {
    return this.#file.protectedBy;
  }

  get dataKey(): DataKey | undefined {
    return this.#keys.current;
  }

  get dataKeys(): readonly DataKey[] {
    return this.#keys.all;
  }

  setDataKey(key: DataKey | undefined): Promise<void> {
    return this.#changes.run(async () => {
      if (key !== undefined) {
        if (this.protectedBy === null) throw new ApiError('BAD_REQUEST', t.phrase('protectionNeeded'));
        this.#releaseLock ??= await takeLock(join(this.#dataDir, LOCK_DIR));
      }
      if (key?.check !== this.dataKey?.check) await rm(join(this.#dataDir, RECOVERY_FILE), { force: true });
      await this.#saveKeys(key, await this.#keysToRetain());
      await this.#saveCopy(this.identity);
    });
  }

  retainForArchives(): Promise<void> {
    return this.#changes.run(() => this.#refresh());
  }

  protect(protection: KeyProtection | null): Promise<void> {
    return this.#changes.run(async () => {
      if (protection === null && this.dataKeys.length > 0) {
        if (this.dataKey !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('protectionNeeded'));
        const folder = await archiveNeeding(this.#dataDir, this.dataKeys);
        if (folder !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('archiveNeedsProtection', { folder }));
        await this.#saveKeys(undefined, []);
      }
      await this.#file.protect(protection);
    });
  }

  replace(identity: Identity, why: string): Promise<string> {
    return this.#changes.run(async () => {
      await this.#saveCopy(identity);
      return this.#file.replace(identity, why);
    });
  }

  close(): Promise<void> {
    return this.#changes.run(async () => this.#releaseLock?.());
  }

  /** Taking the lock writes files, so it follows the unlocking. Another process may have changed the keys meanwhile. */
  async #lockAnd(before: string, step: () => Promise<void>): Promise<this> {
    this.#releaseLock = await takeLock(join(this.#dataDir, LOCK_DIR));
    try {
      if ((await readKeyFileFingerprint(this.#dataDir)) !== before)
        throw new StartError(5, `${IDENTITY_KEY_FILE} changed while it was being unlocked. Try again.`);
      await step();
      return this;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  /** Retains the folder's key if a new archive needs it, and repairs the copy. */
  async #refresh(): Promise<void> {
    const retained = await this.#keysToRetain();
    if (this.dataKey !== undefined && retained.length === this.dataKeys.length)
      await this.#saveKeys(this.dataKey, retained);
    await this.#saveCopy(this.identity);
  }

  async #keysToRetain(): Promise<readonly DataKey[]> {
    const { current, all } = this.#keys;
    if (current === undefined) return all;
    const retained = all.slice(1);
    if (retained.some(({ check }) => check === current.check)) return retained;
    return (await archiveNeeding(this.#dataDir, [current])) === undefined ? retained : all;
  }

  async #saveKeys(current: DataKey | undefined, retained: readonly DataKey[]): Promise<void> {
    try {
      await this.#file.setDataKeys(encodeKeys({ current, all: current ? [current, ...retained] : retained }));
    } finally {
      this.#keys = await decodeKeys(this.#file.dataKeys);
    }
  }

  async #saveCopy(identity: Identity): Promise<void> {
    const key = this.dataKey;
    if (key === undefined) return;
    const contents = encodeContents(identity, this.#file.dataKeys);
    const isSame = (await readCopy(this.#dataDir, key))?.equals(contents) === true;
    if (isSame && (await checkOfCopy(this.#dataDir)) === key.check) return;
    const bytes = Buffer.concat([
      MAGIC,
      Buffer.from(key.check.repeat(2)),
      key.cipher('files').encrypt(contents, MAGIC),
    ]);
    await writeDurably(join(this.#dataDir, RECOVERY_FILE), bytes, { mode: 0o600 });
  }
}

/** Identifies the data key that the folder needs, also during a conversion or after the loss of its store. */
export async function folderKeyCheck(dataDir: string): Promise<string | undefined> {
  const inStore = keyCheckOf(join(dataDir, STORE_DIR));
  if (inStore !== undefined) return inStore;
  const inCopy = await checkOfCopy(dataDir);
  return inCopy === undefined || (await isCopyLeftOver(dataDir)) ? undefined : inCopy;
}

/** Whether `identity.recovery` is left over after a backup from before encrypting was restored. */
async function isCopyLeftOver(dataDir: string): Promise<boolean> {
  if (await holdsDataKeys(dataDir)) return false;
  const isConverting = (await readdir(dataDir)).some((name) => name.startsWith(CONVERSION_PREFIX));
  return !isConverting && isPlainStore(join(dataDir, STORE_DIR));
}

async function checkOfCopy(dataDir: string): Promise<string | undefined> {
  const copy = await readIfExists(join(dataDir, RECOVERY_FILE));
  return copy && CHECKS.exec(Buffer.from(copy).toString('latin1', MAGIC.length, HEADER_BYTES))?.[1];
}

/** Whether a start must open the key file before the store. */
export async function needsKeyFirst(dataDir: string, takesNewIdentity: boolean): Promise<boolean> {
  // An unencrypted folder can take a new identity without the passphrase.
  return (await folderKeyCheck(dataDir)) !== undefined || (!takesNewIdentity && (await holdsDataKeys(dataDir)));
}

/** @throws StartError if the folder is not encrypted. */
export async function requireKeyCheck(dataDir: string): Promise<string> {
  const check = await folderKeyCheck(dataDir);
  if (check === undefined) throw new StartError(5, `${dataDir} is not encrypted, so it has no unlock words.`);
  return check;
}

/** @throws StartError unless `key` is the folder's data key. */
export async function assertOpens(dataDir: string, key: DataKey): Promise<void> {
  if ((await requireKeyCheck(dataDir)) !== key.check) throw new FolderLockedError(t('otherUnlockWords'), dataDir);
}

/** Returns the current and the retained data keys, without writing anything. */
export async function readDataKeys(dataDir: string, by: KeyOpeners | DataKey): Promise<readonly DataKey[]> {
  if (!(by instanceof DataKey)) return (await decodeKeys((await DeviceKey.read(dataDir, by))?.dataKeys)).all;
  const copy = await readCopy(dataDir, by);
  return copy === undefined ? [by] : (await decodeKeys(decodeContents(copy, RECOVERY_FILE).dataKeys)).all;
}

async function unlock(dataDir: string, openers: KeyOpeners, check: string): Promise<DeviceKey> {
  try {
    // Renaming a damaged key file, as its error advises, does not help here.
    const file = (await holdsDataKeys(dataDir)) ? await DeviceKey.read(dataDir, openers) : undefined;
    if (file !== undefined && (await decodeKeys(file.dataKeys)).current?.check === check) return file;
  } catch (error) {
    throw new FolderLockedError(messageOf(error), dataDir);
  }
  throw new FolderLockedError(`${IDENTITY_KEY_FILE} is missing, damaged or doesn't match this data.`, dataDir);
}

/** Returns the name of an archived store that may need one of the keys. */
async function archiveNeeding(dataDir: string, keys: readonly DataKey[]): Promise<string | undefined> {
  const archives = (await readdir(dataDir)).filter((name) => ARCHIVED_STORE.test(name));
  return archives.find((name) => keys.some((key) => mayNeedKey(join(dataDir, name), key)));
}

async function readKeyFileFingerprint(dataDir: string): Promise<string> {
  return (await holdsDataKeys(dataDir)) ? String((await readIfExists(join(dataDir, IDENTITY_KEY_FILE)))?.join()) : '';
}

async function readCopy(dataDir: string, key: DataKey): Promise<Buffer | undefined> {
  const copy = await readIfExists(join(dataDir, RECOVERY_FILE));
  return copy && key.cipher('files').decrypt(copy.subarray(HEADER_BYTES), MAGIC);
}

function encodeKeys({ current, all }: DataKeys): Uint8Array {
  if (all.length === 0) return new Uint8Array();
  return Buffer.concat([Uint8Array.of(current === undefined ? 0 : 1), ...all.map(({ secret }) => secret)]);
}

async function decodeKeys(bytes: Uint8Array = new Uint8Array()): Promise<DataKeys> {
  const all: DataKey[] = [];
  for (let at = 1; at < bytes.length; at += DATA_KEY_SECRET_BYTES)
    all.push(await DataKey.from(bytes.subarray(at, at + DATA_KEY_SECRET_BYTES)));
  return { current: bytes[0] === 1 ? all[0] : undefined, all };
}
