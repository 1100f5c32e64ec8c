/**
 * Converts rows to the form in which LevelDB stores them. In an encrypted store:
 *
 *     key     family:1 · keyed hash of the group:8 · leaf:1 · siv:16 · XChaCha20(padded key)
 *     value   crc:4 · nonce:24 · XChaCha20-Poly1305(payload, with the stored key as associated data)
 *
 * A group is a key prefix whose rows stay adjacent, in random order (`key-order.ts`). The checksum lets the table checks
 * work without the key; reads rely on the authentication tag instead. The change log keeps its plain sequence numbers,
 * and the two rows that identify the format are not encrypted.
 */
import { CRC_BYTES, invalidatedRow, seal, sealInPlace, unseal } from '../base/envelope.ts';
import { KEY_CHECK_KEY, SCHEMA_KEY, SEQUENCE_BYTES } from '../base/keyspace.ts';
import { type Cipher, type DataKey, OVERHEAD_BYTES } from '../cipher/data-key.ts';

export interface RowCodec {
  /** The number of bytes by which a stored value is longer than in a plain store. */
  readonly overhead: number;
  storedKey(key: Buffer): Buffer;
  /** Returns `undefined` if an encrypted key is damaged. */
  plainKey(storedKey: Buffer): Buffer | undefined;
  storedValue(storedKey: Buffer, payload: Buffer): Buffer;
  /** Like `storedValue`, but every reader treats the result as damaged. */
  invalidValue(storedKey: Buffer, payload: Buffer): Buffer;
  /** Returns `undefined` if the value is damaged. */
  payload(storedKey: Buffer, storedValue: Buffer): Buffer | undefined;
}

export const PLAIN_ROWS: RowCodec = {
  overhead: 0,
  storedKey: (key) => key,
  plainKey: (key) => key,
  storedValue: seal,
  invalidValue: invalidatedRow,
  payload: unseal,
};

export const rowCodec = (key: DataKey | undefined): RowCodec =>
  key === undefined ? PLAIN_ROWS : new EncryptedRows(key);

/** The length of the family and the group's hash. */
export const ROW_KEY_HEAD_BYTES = 9;
const NAME_AT = ROW_KEY_HEAD_BYTES + 1;
const HEADS_CACHED = 16_384;
/** Covers the keys that concurrent writes read before they replace them. */
const KEYS_CACHED = 1_024;

export class EncryptedRows implements RowCodec {
  readonly overhead = OVERHEAD_BYTES;
  readonly #cipher: Cipher;
  readonly #heads = new Map<string, Uint8Array>();
  readonly #keys = new Map<string, Buffer>();

  constructor(key: DataKey) {
    this.#cipher = key.cipher('rows');
  }

  storedKey(key: Buffer): Buffer {
    if (keepsKey(key)) return key;
    const name = keyToRowName(key);
    let stored = this.#keys.get(name);
    if (stored !== undefined) return stored;
    stored = this.#cipher.encryptName(key, NAME_AT);
    stored.set(this.headOf(groupOf(name) ?? name));
    stored[ROW_KEY_HEAD_BYTES] = leafOf(name);
    if (this.#keys.size >= KEYS_CACHED) this.#keys.clear();
    this.#keys.set(name, stored);
    return stored;
  }

  plainKey(stored: Buffer): Buffer | undefined {
    if (keepsKey(stored)) return stored;
    const key = this.#cipher.decryptName(stored.subarray(NAME_AT));
    if (key === undefined) return undefined;
    const name = keyToRowName(key);
    const isInPlace = this.headOf(groupOf(name) ?? name).every((byte, at) => byte === stored[at]);
    return isInPlace && stored[ROW_KEY_HEAD_BYTES] === leafOf(name) ? key : undefined;
  }

  storedValue(stored: Buffer, payload: Buffer): Buffer {
    if (isFormatKey(stored)) return seal(stored, payload);
    return sealInPlace(stored, this.#cipher.encrypt(payload, stored, CRC_BYTES));
  }

  invalidValue(stored: Buffer, payload: Buffer): Buffer {
    const value = this.storedValue(stored, payload);
    value[value.length - 1] = (value.at(-1) ?? 0) ^ 0xff;
    return value;
  }

  payload(stored: Buffer, value: Buffer): Buffer | undefined {
    return isFormatKey(stored) ? unseal(stored, value) : this.#cipher.decrypt(value.subarray(CRC_BYTES), stored);
  }

  /** The prefix of all stored keys of a group. */
  headOf(group: string): Uint8Array {
    let head = this.#heads.get(group);
    if (head !== undefined) return head;
    head = new Uint8Array(ROW_KEY_HEAD_BYTES);
    head[0] = group.charCodeAt(0);
    head.set(this.#cipher.hash(keyOf(group)).subarray(0, ROW_KEY_HEAD_BYTES - 1), 1);
    if (this.#heads.size >= HEADS_CACHED) this.#heads.clear();
    // This family has one group for each record, which would displace all others.
    if (!group.startsWith('r')) this.#heads.set(group, head);
    return head;
  }
}

/** A name is a plain key as a string, which sorts as the bytes do. */
export const keyToRowName = (key: Buffer): string => key.toString('latin1');
export const keyOf = (name: string): Buffer => Buffer.from(name, 'latin1');

/**
 * Returns the prefix that names the partition, the bucket, the hint's target, the record or the kind of metadata;
 * otherwise the family. A name without such a prefix is a group by itself. The groups are part of the stored format.
 */
export function groupOf(name: string): string | undefined {
  const length = groupLength(name);
  return length > 0 && length <= name.length ? name.slice(0, length) : undefined;
}

function groupLength(name: string): number {
  const family = name.charAt(0);
  if (family === 'o' || family === 'l') return 3;
  if (family === 'p') return name.startsWith('po') ? 4 : 2;
  if (family === 'm') return name.indexOf('/') + 1;
  if (family === 'r') return name.indexOf('\0', name.indexOf('\0') + 1) + 1;
  return 'icadwh'.includes(family) ? name.indexOf('\0') + 1 : 1;
}

/** The leaf of an object or its chunk, and 0 for other rows. */
export function leafOf(name: string): number {
  return name.startsWith('o') || name.startsWith('po') ? (name.codePointAt(groupLength(name)) ?? 0) : 0;
}

/** Whether this is the row of the schema or of the key check. */
export const isFormatKey = (key: Buffer): boolean =>
  key.length <= KEY_CHECK_KEY.length && key[0] === 0x73 && (key.equals(SCHEMA_KEY) || key.equals(KEY_CHECK_KEY));

const keepsKey = (key: Buffer): boolean => (key[0] === 0x71 && key.length === 1 + SEQUENCE_BYTES) || isFormatKey(key);
