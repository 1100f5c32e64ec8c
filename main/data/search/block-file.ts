/**
 * An encrypted file with random access. Each block of 4,096 bytes is stored as `nonce:24 · ciphertext · tag:16`, and
 * only the last block may be shorter. Every write uses a new nonce. The block's number and the file's name are
 * authenticated, so a block is invalid in any other place.
 */
import { fstatSync, ftruncateSync, readSync, writeSync } from 'node:fs';
import { type Cipher, OVERHEAD_BYTES } from '../../../storage/cipher/data-key.ts';

/** SQLite's page size. */
export const SQLITE_PAGE_BYTES = 4_096;
const STORED_BYTES = SQLITE_PAGE_BYTES + OVERHEAD_BYTES;
const NUMBER_BYTES = 6;
const ZEROS = new Uint8Array(SQLITE_PAGE_BYTES);

export class BlockFile {
  /** True once a block has failed authentication. */
  isDamaged = false;
  readonly #fd: number;
  readonly #cipher: Cipher;
  readonly #associated: Buffer;
  readonly #stored = Buffer.alloc(STORED_BYTES);
  #size: number;
  /** The block used last. The frames of a write-ahead log are not aligned, so consecutive calls share a block. */
  #cached: { readonly number: number; readonly bytes: Uint8Array } | undefined;

  /** The caller syncs and closes `fd`. Nothing else may write the file while it is open. */
  constructor(fd: number, name: string, cipher: Cipher) {
    this.#fd = fd;
    this.#cipher = cipher;
    this.#associated = Buffer.concat([Buffer.alloc(NUMBER_BYTES), Buffer.from(name)]);
    this.#size = plainSizeOf(fd);
  }

  get size(): number {
    return this.#size;
  }

  /** Returns the number of bytes read, which is less than the target's length only at the end of the file. */
  read(target: Uint8Array, position: number): number {
    const length = Math.max(0, Math.min(target.length, this.#size - position));
    for (const { number, from, to, done } of spansOf(position, length))
      target.set(this.#readBlock(number).subarray(from, to), done);
    return length;
  }

  write(source: Uint8Array, position: number): void {
    if (source.length > 0) this.#extend(position);
    for (const { number, from, to, done } of spansOf(position, source.length)) {
      const oldLength = this.#lengthOf(number);
      const bytes = Buffer.allocUnsafe(Math.max(to, oldLength));
      if (from > 0 || to < oldLength) bytes.set(this.#readBlock(number));
      bytes.set(source.subarray(done, done + to - from), from);
      this.#writeBlock(number, bytes);
    }
  }

  truncate(size: number): void {
    this.#extend(size);
    if (size === this.#size) return;
    const [number, length] = [Math.floor(size / SQLITE_PAGE_BYTES), size % SQLITE_PAGE_BYTES];
    if (length > 0) this.#writeBlock(number, this.#readBlock(number).subarray(0, length));
    this.#cached = undefined;
    ftruncateSync(this.#fd, number * STORED_BYTES + (length > 0 ? length + OVERHEAD_BYTES : 0));
    this.#size = size;
  }

  /** Writes encrypted zeros, because a hole would fail authentication. */
  #extend(size: number): void {
    while (this.#size < size) this.write(ZEROS.subarray(0, size - this.#size), this.#size);
  }

  #lengthOf(number: number): number {
    return Math.min(SQLITE_PAGE_BYTES, this.#size - number * SQLITE_PAGE_BYTES);
  }

  #associatedWith(number: number): Buffer {
    this.#associated.writeUIntBE(number, 0, NUMBER_BYTES);
    return this.#associated;
  }

  #readBlock(number: number): Uint8Array {
    if (this.#cached?.number === number) return this.#cached.bytes;
    const length = readSync(this.#fd, this.#stored, 0, STORED_BYTES, number * STORED_BYTES);
    const stored = this.#stored.subarray(0, length);
    const bytes = this.#cipher.decrypt(stored, this.#associatedWith(number));
    if (bytes?.length !== this.#lengthOf(number)) {
      this.isDamaged = true;
      throw new Error(`Block ${number} is damaged or has another key.`);
    }
    this.#cached = { number, bytes };
    return bytes;
  }

  #writeBlock(number: number, bytes: Uint8Array): void {
    const stored = this.#cipher.encrypt(bytes, this.#associatedWith(number));
    this.#cached = undefined;
    if (writeSync(this.#fd, stored, 0, stored.length, number * STORED_BYTES) < stored.length) {
      // The remains of an appended block would make the end of the file unreadable.
      if (this.#lengthOf(number) === 0) ftruncateSync(this.#fd, number * STORED_BYTES);
      throw new Error(`Block ${number} was written only in part.`);
    }
    this.#cached = { number, bytes };
    this.#size = Math.max(this.#size, number * SQLITE_PAGE_BYTES + bytes.length);
  }
}

/** A last block that is too short for any content counts as one byte, so that reading it fails. */
function plainSizeOf(fd: number): number {
  const { size } = fstatSync(fd);
  const rest = size % STORED_BYTES;
  return Math.floor(size / STORED_BYTES) * SQLITE_PAGE_BYTES + (rest === 0 ? 0 : Math.max(1, rest - OVERHEAD_BYTES));
}

/** Splits a range by block. `from` and `to` are offsets in the block, and `done` is the offset in the range. */
function* spansOf(position: number, length: number): Generator<Record<'number' | 'from' | 'to' | 'done', number>> {
  for (let done = 0; done < length;) {
    const from = (position + done) % SQLITE_PAGE_BYTES;
    const to = Math.min(SQLITE_PAGE_BYTES, from + length - done);
    yield { number: Math.floor((position + done) / SQLITE_PAGE_BYTES), from, to, done };
    done += to - from;
  }
}
