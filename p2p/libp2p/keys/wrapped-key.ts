/**
 * A device key encrypted with AES-256-GCM. The encryption key is either derived from a passphrase with scrypt (RFC
 * 7914), or is a random secret sealed by the system keychain. Everything before the ciphertext is authenticated as
 * associated data.
 *
 *     "RINGKEY" │ version │ 1 │ log2 N │ r │ p │ salt 16 │ nonce 12 │ ciphertext │ tag 16 │ check 8
 *     "RINGKEY" │ version │ 2 │ length 2 │ sealed secret │ nonce 12 │ ciphertext │ tag 16 │ check 8
 *
 * Version 1 encrypts the device key alone, and version 2 also data keys (`device-key.ts`).
 *
 * `check` is a checksum of all preceding bytes. It distinguishes a damaged file from a wrong passphrase or a lost
 * keychain entry; security comes from the tag. The file is untrusted, so lengths and costs are validated before use.
 */
import { createCipheriv, createDecipheriv, createHash, randomBytes, scrypt } from 'node:crypto';
import { KEYCHAIN_SEALED_BYTES_MAX, KEYCHAIN_SECRET_BYTES } from '../../bounds.ts';

/** scrypt parameters. Memory use is 128 · N · r bytes, and time grows in proportion. */
export interface ScryptCost {
  readonly log2N: number;
  readonly r: number;
  readonly p: number;
}

/** Encrypts with previously supplied credentials, without prompting again. */
export interface KeyLock {
  readonly by: 'passphrase' | 'keychain';
  wrap(plain: Uint8Array, version?: 1 | 2): Uint8Array;
}

export type Unwrapped =
  | { readonly outcome: 'opened'; readonly plain: Uint8Array; readonly lock: KeyLock }
  /** The passphrase or secret is wrong. */
  | { readonly outcome: 'wrong' };

/** A parsed encrypted key file. */
export type WrappedKey =
  | { readonly by: 'passphrase'; readonly open: (passphrase: string) => Promise<Unwrapped> }
  | {
      readonly by: 'keychain';
      /** The secret, encrypted by the keychain. */
      readonly sealed: Uint8Array;
      readonly open: (secret: Uint8Array) => Unwrapped;
    };

export const WRAPPED_BYTES_MAX = 4_096;
/** The largest file of each version. */
const BYTES_MAX: Readonly<Record<number, number>> = { 1: 1_024, 2: WRAPPED_BYTES_MAX };

/** 128 MiB and about half a second: OWASP's minimum, and already noticeable at startup. */
const COST: ScryptCost = { log2N: 17, r: 8, p: 1 };
/** The highest cost that a file may specify: 512 MiB. */
const COST_MAX: ScryptCost = { log2N: 18, r: 16, p: 4 };
const LOG2_N_MIN = 10;

const MAGIC = Buffer.from('RINGKEY', 'latin1');
const BY_PASSPHRASE = 1;
const BY_KEYCHAIN = 2;
const BY_AT = MAGIC.length + 1;
const PARAMS_AT = BY_AT + 1;
const SALT_AT = PARAMS_AT + 3;
const SALT_BYTES = 16;
const SEALED_AT = PARAMS_AT + 2;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const CHECK_BYTES = 8;
const KEY_BYTES = 32;

/** Whether the bytes start with the magic of an encrypted key. */
export function isWrapped(bytes: Uint8Array): boolean {
  return MAGIC.equals(bytes.subarray(0, MAGIC.length));
}

export function wrappedKeyVersion(wrapped: Uint8Array): number {
  return wrapped[MAGIC.length] ?? 0;
}

/** Returns `undefined` if the file is damaged or has a newer format. */
export function readWrapped(bytes: Uint8Array): WrappedKey | undefined {
  const { byteLength } = bytes;
  if (
    !isWrapped(bytes) ||
    byteLength < PARAMS_AT + CHECK_BYTES ||
    byteLength > (BYTES_MAX[wrappedKeyVersion(bytes)] ?? 0)
  )
    return undefined;
  const body = bytes.subarray(0, byteLength - CHECK_BYTES);
  if (!checkOf(body).equals(bytes.subarray(byteLength - CHECK_BYTES))) return undefined;
  if (body[BY_AT] === BY_PASSPHRASE) return readPassphraseWrapped(body);
  return body[BY_AT] === BY_KEYCHAIN ? readKeychainWrapped(body) : undefined;
}

/** @param cost Only tests lower it, for speed. */
export async function passphraseLock(passphrase: string, cost: ScryptCost = COST): Promise<KeyLock> {
  const salt = randomBytes(SALT_BYTES);
  return passphraseLockOf(await derive(passphrase, salt, cost), salt, cost);
}

/** @param sealed `secret` as encrypted by the keychain. */
export function keychainLock(secret: Uint8Array, sealed: Uint8Array): KeyLock {
  if (secret.byteLength !== KEYCHAIN_SECRET_BYTES) throw new RangeError('the keychain secret has the wrong length');
  if (sealed.byteLength === 0 || sealed.byteLength > KEYCHAIN_SEALED_BYTES_MAX)
    throw new RangeError('the sealed keychain secret has an invalid length');
  const length = Buffer.alloc(2);
  length.writeUInt16BE(sealed.byteLength);
  return lockOf('keychain', secret, Buffer.concat([Buffer.from([BY_KEYCHAIN]), length, sealed]));
}

function readPassphraseWrapped(body: Uint8Array): WrappedKey | undefined {
  const nonceAt = SALT_AT + SALT_BYTES;
  const [log2N = 0, r = 0, p = 0] = body.subarray(PARAMS_AT, SALT_AT);
  const isWithin =
    log2N >= LOG2_N_MIN && log2N <= COST_MAX.log2N && r >= 1 && r <= COST_MAX.r && p >= 1 && p <= COST_MAX.p;
  if (!isWithin || !isLongEnough(body, nonceAt)) return undefined;
  const cost = { log2N, r, p };
  const salt = Buffer.from(body.subarray(SALT_AT, nonceAt));
  return {
    by: 'passphrase',
    open: async (passphrase) => {
      const key = await derive(passphrase, salt, cost);
      return opened(body, nonceAt, key, () => passphraseLockOf(key, salt, cost));
    },
  };
}

function readKeychainWrapped(body: Uint8Array): WrappedKey | undefined {
  const [high = 0, low = 0] = body.subarray(PARAMS_AT, SEALED_AT);
  const sealedBytes = high * 256 + low;
  const nonceAt = SEALED_AT + sealedBytes;
  if (sealedBytes === 0 || sealedBytes > KEYCHAIN_SEALED_BYTES_MAX || !isLongEnough(body, nonceAt)) return undefined;
  const sealed = new Uint8Array(body.subarray(SEALED_AT, nonceAt));
  return {
    by: 'keychain',
    sealed,
    open: (secret) =>
      secret.byteLength === KEYCHAIN_SECRET_BYTES
        ? opened(body, nonceAt, secret, () => keychainLock(secret, sealed))
        : { outcome: 'wrong' },
  };
}

function isLongEnough(body: Uint8Array, nonceAt: number): boolean {
  return body.byteLength >= nonceAt + NONCE_BYTES + TAG_BYTES;
}

function opened(body: Uint8Array, nonceAt: number, key: Uint8Array, lock: () => KeyLock): Unwrapped {
  const sealedAt = nonceAt + NONCE_BYTES;
  const tagAt = body.byteLength - TAG_BYTES;
  const decipher = createDecipheriv('aes-256-gcm', key, body.subarray(nonceAt, sealedAt), { authTagLength: TAG_BYTES });
  decipher.setAAD(body.subarray(0, sealedAt));
  decipher.setAuthTag(body.subarray(tagAt));
  try {
    const plain = Buffer.concat([decipher.update(body.subarray(sealedAt, tagAt)), decipher.final()]);
    return { outcome: 'opened', plain: new Uint8Array(plain), lock: lock() };
  } catch {
    return { outcome: 'wrong' };
  }
}

function passphraseLockOf(key: Uint8Array, salt: Buffer, { log2N, r, p }: ScryptCost): KeyLock {
  return lockOf('passphrase', key, Buffer.concat([Buffer.from([BY_PASSPHRASE, log2N, r, p]), salt]));
}

function lockOf(by: KeyLock['by'], key: Uint8Array, header: Buffer): KeyLock {
  return {
    by,
    wrap(plain, version = 1) {
      // A random nonce is safe, since one key encrypts only a few files.
      const nonce = randomBytes(NONCE_BYTES);
      const head = Buffer.concat([MAGIC, Buffer.from([version]), header, nonce]);
      const cipher = createCipheriv('aes-256-gcm', key, nonce, { authTagLength: TAG_BYTES });
      cipher.setAAD(head);
      const body = Buffer.concat([head, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
      return new Uint8Array(Buffer.concat([body, checkOf(body)]));
    },
  };
}

/** Normalizes to NFKC, so that a passphrase gives the same bytes on any keyboard (compare RFC 8265). */
async function derive(passphrase: string, salt: Buffer, { log2N, r, p }: ScryptCost): Promise<Buffer> {
  const N = 2 ** log2N;
  const options = { N, r, p, maxmem: 128 * r * (N + p + 2) + 1_048_576 };
  const secret = Buffer.from(passphrase.normalize('NFKC'), 'utf8');
  return await new Promise((resolve, reject) => {
    scrypt(secret, salt, KEY_BYTES, options, (error, key) => (error === null ? resolve(key) : reject(error)));
  });
}

function checkOf(body: Uint8Array): Buffer {
  return createHash('sha256').update(body).digest().subarray(0, CHECK_BYTES);
}
