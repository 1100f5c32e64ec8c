/**
 * Encodes the names and contents of local copies. Without a key, both stay as they are.
 *
 *     name       hex of the deterministically encrypted name · ".e"
 *     contents   the first 2,048 bytes, encrypted · the rest, if any, encrypted
 *
 * The first block can be read alone, and usually holds the head of a key. It is the associated data of the second.
 */
import { type Cipher, type DataKey, OVERHEAD_BYTES } from '../../../../storage/cipher/data-key.ts';

const START_BYTES = 2_048;
const SUFFIX = '.e';
const LEADING_HEX = /^(?:[0-9a-f]{2})*/;
const NOTHING = Buffer.alloc(0);

export class CopyFormat {
  /** The length of the prefix of a file that `decode` accepts on its own. */
  readonly startBytes: number;
  readonly #cipher: Cipher | undefined;

  constructor(key: DataKey | undefined) {
    this.#cipher = key?.cipher('local');
    this.startBytes = START_BYTES + (key === undefined ? 0 : OVERHEAD_BYTES);
  }

  encodeName(name: string): string {
    if (this.#cipher === undefined) return name;
    // Packing the hex digits keeps the name of a part within 143 characters, the limit of eCryptfs.
    const hex = LEADING_HEX.exec(name)?.[0] ?? '';
    const packed = Buffer.concat([
      Buffer.of(hex.length / 2),
      Buffer.from(hex, 'hex'),
      Buffer.from(name.slice(hex.length)),
    ]);
    return this.#cipher.encryptName(packed).toString('hex') + SUFFIX;
  }

  /** Returns `undefined` for a name in another format or under another key. */
  decodeName(stored: string): string | undefined {
    if (!stored.endsWith(SUFFIX)) return this.#cipher === undefined ? stored : undefined;
    const packed = this.#cipher?.decryptName(Buffer.from(stored.slice(0, -SUFFIX.length), 'hex'));
    if (packed === undefined) return undefined;
    const end = 1 + packed.readUInt8();
    return packed.toString('hex', 1, end) + packed.toString('utf8', end);
  }

  encode(plain: Uint8Array): Uint8Array {
    if (this.#cipher === undefined) return plain;
    const start = this.#cipher.encrypt(plain.subarray(0, START_BYTES), NOTHING);
    if (plain.length <= START_BYTES) return start;
    const stored = this.#cipher.encrypt(plain.subarray(START_BYTES), start, start.length);
    stored.set(start);
    return stored;
  }

  /** Returns no bytes if the decryption fails. Readers detect that, and a missing second block, by the copy's hash. */
  decode(stored: Buffer): Buffer {
    if (this.#cipher === undefined) return stored;
    const [first, second] = [stored.subarray(0, this.startBytes), stored.subarray(this.startBytes)];
    const start = this.#cipher.decrypt(first, NOTHING);
    const rest = second.length === 0 ? NOTHING : this.#cipher.decrypt(second, first);
    return start === undefined || rest === undefined ? NOTHING : Buffer.concat([start, rest]);
  }

  plainSize(storedBytes: number): number {
    return this.#cipher === undefined
      ? storedBytes
      : storedBytes - OVERHEAD_BYTES * (storedBytes > this.startBytes ? 2 : 1);
  }
}
