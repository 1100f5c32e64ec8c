/** The key of an encrypted data folder, and the ciphers that derive from it. This module does not load LevelDB. */
import { randomFillSync } from 'node:crypto';
import { loadPrimitives, type Primitives } from './primitives.ts';

/** Each purpose has its own subkeys. The names are part of the stored format. */
export type Purpose = 'check' | 'rows' | 'parts' | 'local' | 'files' | 'search' | 'window';

export const DATA_KEY_SECRET_BYTES = 16;
const KEY_BYTES = 32;
const NONCE_BYTES = 24;
const TAG_BYTES = 16;
/** The number of bytes that `Cipher.encrypt` adds. */
export const OVERHEAD_BYTES = NONCE_BYTES + TAG_BYTES;
const HASH_BYTES = 16;
const NAME_BLOCK_BYTES = 16;
const PADDING_START = 0x80;
/** One call of the random generator costs more than encrypting a row. */
const NONCES_PER_FILL = 512;

export class DataKey {
  /** The random bytes that the words spell. */
  readonly secret: Uint8Array;
  readonly #primitives: Primitives;

  private constructor(secret: Uint8Array, primitives: Primitives) {
    this.secret = secret;
    this.#primitives = primitives;
  }

  static async from(secret: Uint8Array, primitives?: Primitives): Promise<DataKey> {
    if (secret.length !== DATA_KEY_SECRET_BYTES) throw new RangeError(`A data key has ${DATA_KEY_SECRET_BYTES} bytes.`);
    return new DataKey(new Uint8Array(secret), primitives ?? (await loadPrimitives()));
  }

  /** Identifies the key without revealing it. */
  get check(): string {
    return this.subkey('check', 'id').toString('hex', 0, HASH_BYTES);
  }

  /** Derives subkeys, so keep the result. */
  cipher(purpose: Purpose): Cipher {
    return new Cipher(this.#primitives, (use) => this.subkey(purpose, use));
  }

  subkey(purpose: Purpose, use: string): Buffer {
    const key = Buffer.alloc(KEY_BYTES);
    this.#primitives.hash(key, Buffer.from(`ringleaf data 1 ${purpose} ${use}`), this.secret);
    return key;
  }
}

export class Cipher {
  readonly #primitives: Primitives;
  readonly #keys: Readonly<Record<'value' | 'hash' | 'siv' | 'name', Buffer>>;
  readonly #nonces = Buffer.alloc(NONCE_BYTES * NONCES_PER_FILL);
  #noncesUsed = this.#nonces.length;
  readonly #nameNonce = Buffer.alloc(NONCE_BYTES);
  readonly #siv = this.#nameNonce.subarray(0, HASH_BYTES);

  constructor(primitives: Primitives, subkey: (use: string) => Buffer) {
    this.#primitives = primitives;
    this.#keys = { value: subkey('value'), hash: subkey('hash'), siv: subkey('siv'), name: subkey('name') };
  }

  /**
   * Returns `random nonce:24 · XChaCha20-Poly1305(plain)`.
   * @param headroom The number of bytes before the nonce. They are uninitialized, and the caller must fill them.
   */
  encrypt(plain: Uint8Array, associated: Uint8Array, headroom = 0): Buffer {
    if (this.#noncesUsed === this.#nonces.length) {
      randomFillSync(this.#nonces);
      this.#noncesUsed = 0;
    }
    const nonce = this.#nonces.subarray(this.#noncesUsed, (this.#noncesUsed += NONCE_BYTES));
    const output = Buffer.allocUnsafe(headroom + OVERHEAD_BYTES + plain.length);
    output.set(nonce, headroom);
    this.#primitives.encrypt(output.subarray(headroom + NONCE_BYTES), plain, associated, nonce, this.#keys.value);
    return output;
  }

  /** Returns `undefined` if the bytes are damaged, or the key or the associated data differs. */
  decrypt(encrypted: Uint8Array, associated: Uint8Array): Buffer | undefined {
    if (encrypted.length < OVERHEAD_BYTES) return undefined;
    const plain = Buffer.allocUnsafe(encrypted.length - OVERHEAD_BYTES);
    const [nonce, body] = [encrypted.subarray(0, NONCE_BYTES), encrypted.subarray(NONCE_BYTES)];
    return this.#primitives.decrypt(plain, body, associated, nonce, this.#keys.value) ? plain : undefined;
  }

  /** Returns a keyed BLAKE2b hash of 16 bytes. */
  hash(input: Uint8Array): Buffer {
    const output = Buffer.allocUnsafe(HASH_BYTES);
    this.#primitives.hash(output, input, this.#keys.hash);
    return output;
  }

  /**
   * Encrypts deterministically, as `siv:16 · XChaCha20(padded name)`. The siv is the keyed hash of the padded name, and
   * serves as nonce and as authentication tag.
   * @param headroom The number of zero bytes before the siv.
   */
  encryptName(name: Uint8Array, headroom = 0): Buffer {
    const padded = name.length + NAME_BLOCK_BYTES - (name.length % NAME_BLOCK_BYTES);
    const output = Buffer.allocUnsafe(headroom + HASH_BYTES + padded).fill(0);
    const body = output.subarray(headroom + HASH_BYTES);
    body.set(name);
    body[name.length] = PADDING_START;
    this.#primitives.hash(this.#siv, body, this.#keys.siv);
    this.#primitives.xor(body, body, this.#nameNonce, this.#keys.name);
    output.set(this.#siv, headroom);
    return output;
  }

  /** Returns `undefined` if the bytes are damaged or the key differs. */
  decryptName(encrypted: Uint8Array): Buffer | undefined {
    if (encrypted.length < HASH_BYTES + NAME_BLOCK_BYTES) return undefined;
    const siv = encrypted.subarray(0, HASH_BYTES);
    const body = Buffer.allocUnsafe(encrypted.length - HASH_BYTES);
    this.#siv.set(siv);
    this.#primitives.xor(body, encrypted.subarray(HASH_BYTES), this.#nameNonce, this.#keys.name);
    this.#primitives.hash(this.#siv, body, this.#keys.siv);
    return this.#siv.equals(siv) ? body.subarray(0, body.lastIndexOf(PADDING_START)) : undefined;
  }
}
