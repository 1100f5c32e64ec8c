/**
 * The `identity.key` file. It is either unencrypted, or encrypted with a passphrase or with a secret that the system
 * keychain has sealed and that is stored in the same file (`wrapped-key.ts`). Every change replaces the file atomically
 * (`durable-file.ts`), so a crash leaves either the old or the new protection. An attempt to unlock the key writes
 * nothing.
 *
 * Version 2 is always encrypted, and contains `length of the device key 1 │ device key │ data keys`.
 */
import { mkdir, readdir, readFile, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { existsSync } from 'node:fs';
import { privateKeyFromProtobuf, privateKeyToProtobuf } from '@libp2p/crypto/keys';
import type { Ed25519PrivateKey } from '@libp2p/interface';
import { writeKeyFileDurably } from './durable-file.ts';
import { identityOf, newIdentity } from './identity.ts';
import type { Identity } from './identity.ts';
import {
  isWrapped,
  keychainLock,
  passphraseLock,
  readWrapped,
  type ScryptCost,
  wrappedKeyVersion,
  WRAPPED_BYTES_MAX,
} from './wrapped-key.ts';
import type { KeyLock, Unwrapped, WrappedKey } from './wrapped-key.ts';

/**
 * Callbacks that supply the secret for an encrypted key. Each is called until the key opens, and rejects if it cannot
 * supply one. `wasWrong` is true if the previous answer failed.
 */
export interface KeyOpeners {
  passphrase(wasWrong: boolean): Promise<string>;
  /** Unseals the secret with the system keychain. */
  keychain(sealed: Uint8Array, wasWrong: boolean): Promise<Uint8Array>;
}

/** How to encrypt the key file. */
export type KeyProtection =
  /** Only tests lower `cost`, for speed. */
  | { readonly by: 'passphrase'; readonly passphrase: string; readonly cost?: ScryptCost }
  /** `sealed` is `secret` as encrypted by the keychain. */
  | { readonly by: 'keychain'; readonly secret: Uint8Array; readonly sealed: Uint8Array };

const KEY_FILE = 'identity.key';
const NO_DATA_KEYS = new Uint8Array();
/** Matches temporary files that `writeKeyFileDurably` left behind in a crash. */
const TEMP_FILE = /^identity\.key\.[0-9a-f]{12}$/;

interface Opened {
  readonly identity: Identity;
  readonly dataKeys: Uint8Array;
  readonly lock: KeyLock | undefined;
}

export class DeviceKey {
  readonly #path: string;
  #opened: Opened;
  /** The most recent change. Changes are serialized. */
  #changing: Promise<unknown> = Promise.resolve();

  private constructor(path: string, opened: Opened) {
    this.#path = path;
    this.#opened = opened;
  }

  /**
   * Reads the data directory's key, or generates one on first start. Call with the store's lock held.
   * @throws if the file exists but contains no key, since a new identity would be a different member.
   */
  static async open(dataDir: string, openers: KeyOpeners): Promise<DeviceKey> {
    const path = join(dataDir, KEY_FILE);
    const key =
      (await DeviceKey.read(dataDir, openers)) ?? new DeviceKey(path, await createDeviceKeyFile(dataDir, path));
    await key.removeTempFiles();
    return key;
  }

  /** Like `open`, but writes nothing. Returns `undefined` if the file is missing. */
  static async read(dataDir: string, openers: KeyOpeners): Promise<DeviceKey | undefined> {
    const path = join(dataDir, KEY_FILE);
    const stored = await readIfExists(path);
    return stored && new DeviceKey(path, await openStored(stored, path, openers));
  }

  /** Creates a key from the result of `encodeContents`. Nothing is written before `install`. */
  static async from(dataDir: string, contents: Uint8Array, protection: KeyProtection): Promise<DeviceKey> {
    const path = join(dataDir, KEY_FILE);
    return new DeviceKey(path, { ...decodeContents(contents, path), lock: await lockBy(protection) });
  }

  get identity(): Identity {
    return this.#opened.identity;
  }

  /** The member defines these bytes. They are empty in a file of version 1. */
  get dataKeys(): Uint8Array {
    return this.#opened.dataKeys;
  }

  /** `null` if the key is unencrypted. */
  get protectedBy(): KeyLock['by'] | null {
    return this.#opened.lock?.by ?? null;
  }

  /** Re-encrypts the key file. `null` removes the encryption, and fails if there are data keys. */
  protect(protection: KeyProtection | null): Promise<void> {
    return this.#inTurn(async () => this.#save({ lock: protection === null ? undefined : await lockBy(protection) }));
  }

  setDataKeys(dataKeys: Uint8Array): Promise<void> {
    return this.#inTurn(() => this.#save({ dataKeys }));
  }

  /**
   * Replaces the data directory's identity, keeping the protection and the data keys. The old key is archived next to
   * it without the data keys, because a later change of the passphrase does not reach the archived file.
   * @param why A label for the archived file's name.
   * @returns The archived file's path.
   */
  replace(identity: Identity, why: string): Promise<string> {
    return this.#inTurn(async () => {
      const archived = this.#archivePath(why);
      const previous =
        this.dataKeys.length > 0
          ? bytesOf({ ...this.#opened, dataKeys: NO_DATA_KEYS })
          : await readIfExists(this.#path);
      if (previous !== undefined) await writeKeyFileDurably(archived, previous);
      await this.#save({ identity });
      return archived;
    });
  }

  /** Writes the key file. @param why If given, an existing file is archived with this label. */
  install(why?: string): Promise<void> {
    return this.#inTurn(async () => {
      if (why !== undefined && existsSync(this.#path))
        await writeKeyFileDurably(this.#archivePath(why), await readFile(this.#path));
      await this.#save({});
    });
  }

  /** Deletes leftover temporary files, which may contain the key unencrypted. */
  async removeTempFiles(): Promise<void> {
    const dataDir = dirname(this.#path);
    for (const name of await readdir(dataDir)) {
      if (TEMP_FILE.test(name)) await rm(join(dataDir, name), { force: true });
    }
  }

  #archivePath(why: string): string {
    let n = 1;
    while (existsSync(`${this.#path}.${why}-${n}`)) n += 1;
    return `${this.#path}.${why}-${n}`;
  }

  async #save(change: Partial<Opened>): Promise<void> {
    const next = { ...this.#opened, ...change };
    const bytes = bytesOf(next);
    if (bytes.length > WRAPPED_BYTES_MAX) throw new RangeError('The key file cannot hold so many data keys.');
    try {
      await writeKeyFileDurably(this.#path, bytes);
      this.#opened = next;
    } catch (error) {
      // The rename may have succeeded before the failure.
      if (Buffer.from(bytes).equals((await readIfExists(this.#path)) ?? new Uint8Array())) this.#opened = next;
      throw error;
    }
  }

  #inTurn<T>(change: () => Promise<T>): Promise<T> {
    const done = this.#changing.then(change);
    this.#changing = done.catch(() => undefined);
    return done;
  }
}

/** Whether the folder has an intact key file of version 2. */
export async function holdsDataKeys(dataDir: string): Promise<boolean> {
  const stored = await readIfExists(join(dataDir, KEY_FILE)).catch(() => undefined);
  return stored !== undefined && readWrapped(stored) !== undefined && wrappedKeyVersion(stored) === 2;
}

export function encodeContents({ privateKey }: Identity, dataKeys: Uint8Array): Uint8Array {
  const key = privateKeyToProtobuf(privateKey);
  return Buffer.concat([Uint8Array.of(key.length), key, dataKeys]);
}

export function decodeContents(contents: Uint8Array, path: string): Omit<Opened, 'lock'> {
  const end = 1 + (contents[0] ?? 0);
  return { identity: identityOf(decodeKey(contents.subarray(1, end), path)), dataKeys: contents.subarray(end) };
}

async function createDeviceKeyFile(dataDir: string, path: string): Promise<Opened> {
  const made = { identity: await newIdentity(), dataKeys: NO_DATA_KEYS, lock: undefined };
  // Windows refuses `mkdir` for the root of a drive.
  if (!existsSync(dataDir)) await mkdir(dataDir, { recursive: true });
  await writeKeyFileDurably(path, bytesOf(made));
  return made;
}

async function openStored(stored: Uint8Array, path: string, openers: KeyOpeners): Promise<Opened> {
  if (!isWrapped(stored))
    return { identity: identityOf(decodeKey(stored, path)), dataKeys: NO_DATA_KEYS, lock: undefined };
  const wrapped = readWrapped(stored);
  if (wrapped === undefined) throw noKeyIn(path);
  for (let wasWrong = false; ; wasWrong = true) {
    const unwrapped = await attempt(wrapped, openers, wasWrong);
    if (unwrapped.outcome === 'wrong') continue;
    const { plain, lock } = unwrapped;
    if (wrappedKeyVersion(stored) === 2) return { ...decodeContents(plain, path), lock };
    return { identity: identityOf(decodeKey(plain, path)), dataKeys: NO_DATA_KEYS, lock };
  }
}

async function attempt(wrapped: WrappedKey, openers: KeyOpeners, wasWrong: boolean): Promise<Unwrapped> {
  if (wrapped.by === 'passphrase') return wrapped.open(await openers.passphrase(wasWrong));
  return wrapped.open(await openers.keychain(wrapped.sealed, wasWrong));
}

async function lockBy(protection: KeyProtection): Promise<KeyLock> {
  return protection.by === 'passphrase'
    ? passphraseLock(protection.passphrase, protection.cost)
    : keychainLock(protection.secret, protection.sealed);
}

function bytesOf({ identity, dataKeys, lock }: Opened): Uint8Array {
  if (dataKeys.length > 0) {
    if (lock === undefined) throw new Error('A data key is never stored without protection.');
    return lock.wrap(encodeContents(identity, dataKeys), 2);
  }
  const plain = privateKeyToProtobuf(identity.privateKey);
  return lock === undefined ? plain : lock.wrap(plain);
}

function decodeKey(bytes: Uint8Array, path: string): Ed25519PrivateKey {
  try {
    const key = privateKeyFromProtobuf(bytes);
    if (key.type === 'Ed25519') return key;
  } catch {
    // Fall through to the generic error, because the cause could contain key material.
  }
  throw noKeyIn(path);
}

function noKeyIn(path: string): Error {
  return new Error(
    `${path} doesn’t contain an Ed25519 key. Restore it from a backup. If you have no backup, rename the file. Ringleaf will then create a new key and offer to restore this device’s data.`,
  );
}

async function readIfExists(path: string): Promise<Uint8Array | undefined> {
  try {
    if ((await stat(path)).size > WRAPPED_BYTES_MAX) throw noKeyIn(path);
    return await readFile(path);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return undefined;
    throw error;
  }
}
