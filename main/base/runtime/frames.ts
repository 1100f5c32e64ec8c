/**
 * The format of encrypted files. A frame is the output of `Cipher.encrypt`. Its associated data binds it to the
 * format's version, the file's name in the data folder, and its position. Frames have two layouts:
 *
 *     blocks   "RLF1" · random id:16 · frames of 64 KiB of content · one shorter, possibly empty frame
 *     log      for each line: "\n" · "RLF1" · base64(frame)
 *
 * Only the last block is short, so a reader detects any truncation. The id keeps the blocks of two versions of a file
 * apart. In a log, the next line break ends a torn frame, and spaces can overwrite a frame.
 */
import { randomBytes } from 'node:crypto';
import { type Cipher, OVERHEAD_BYTES } from '../../../storage/cipher/data-key.ts';

const MAGIC = 'RLF1';
const ID_BYTES = 16;
export const HEADER_BYTES = MAGIC.length + ID_BYTES;
export const FRAME_BLOCK_BYTES = 64 * 1024;
export const ENCRYPTED_FRAME_BYTES = FRAME_BLOCK_BYTES + OVERHEAD_BYTES;

export class DamagedFileError extends Error {
  readonly code = 'FILE_DAMAGED';

  constructor(name: string) {
    super(`The file ${name} is damaged, or was written with a different key or by a newer version of Ringleaf.`);
  }
}

export function newHeader(): Buffer {
  return Buffer.concat([Buffer.from(MAGIC), randomBytes(ID_BYTES)]);
}

/** The index of the block that holds a position of the content. */
export function blockIndexAt(position: number): number {
  return Math.floor(position / FRAME_BLOCK_BYTES);
}

export function frameStart(index: number): number {
  return HEADER_BYTES + index * ENCRYPTED_FRAME_BYTES;
}

/** Encrypts and decrypts the frames of one file. */
export class Frames {
  readonly #cipher: Cipher;
  readonly #name: string;

  constructor(cipher: Cipher, name: string) {
    this.#cipher = cipher;
    this.#name = name;
  }

  /** The size of the content. Only decrypting the last block confirms it. @throws DamagedFileError */
  sizeOf(fileBytes: number): number {
    const body = fileBytes - HEADER_BYTES;
    const last = (body % ENCRYPTED_FRAME_BYTES) - OVERHEAD_BYTES;
    if (last < 0) throw new DamagedFileError(this.#name);
    return Math.floor(body / ENCRYPTED_FRAME_BYTES) * FRAME_BLOCK_BYTES + last;
  }

  encryptBlock(header: Buffer, index: number, block: Uint8Array): Buffer {
    return this.#cipher.encrypt(block, this.#associated(header, index));
  }

  /** @throws DamagedFileError */
  decryptBlock(header: Buffer, index: number, frame: Uint8Array): Buffer {
    const isKnown = header.toString('latin1', 0, MAGIC.length) === MAGIC;
    const block = isKnown ? this.#cipher.decrypt(frame, this.#associated(header, index)) : undefined;
    if (block === undefined) throw new DamagedFileError(this.#name);
    return block;
  }

  /** @param start The position in the file, after the line break. */
  encryptLine(start: number, line: Uint8Array): string {
    return MAGIC + this.#cipher.encrypt(line, this.#associated(Buffer.from(MAGIC), start)).toString('base64');
  }

  /** Returns `undefined` for a torn, erased or damaged line. */
  decryptLine(start: number, stored: Buffer): Buffer | undefined {
    if (stored.toString('latin1', 0, MAGIC.length) !== MAGIC) return undefined;
    const frame = Buffer.from(stored.toString('latin1', MAGIC.length), 'base64');
    return this.#cipher.decrypt(frame, this.#associated(Buffer.from(MAGIC), start));
  }

  #associated(header: Buffer, position: number): Buffer {
    return Buffer.from(`${header.toString('hex')} ${position} ${this.#name}`);
  }
}

/** Cuts content into blocks and encrypts them, starting with block `index`. */
export class BlockEncoder {
  readonly #frames: Frames;
  readonly #header: Buffer;
  readonly #block = Buffer.allocUnsafe(FRAME_BLOCK_BYTES);
  #index: number;
  #filled = 0;

  constructor(frames: Frames, header: Buffer, index = 0) {
    this.#frames = frames;
    this.#header = header;
    this.#index = index;
  }

  /** Returns the frames that `bytes` completes. */
  push(bytes: Uint8Array): Buffer {
    const full: Buffer[] = [];
    for (let at = 0; at < bytes.length;) {
      const piece = bytes.subarray(at, at + FRAME_BLOCK_BYTES - this.#filled);
      this.#block.set(piece, this.#filled);
      at += piece.length;
      this.#filled = (this.#filled + piece.length) % FRAME_BLOCK_BYTES;
      if (this.#filled === 0) full.push(this.#frames.encryptBlock(this.#header, this.#index++, this.#block));
    }
    return Buffer.concat(full);
  }

  /** Returns the last frame. */
  end(): Buffer {
    return this.#frames.encryptBlock(this.#header, this.#index, this.#block.subarray(0, this.#filled));
  }
}
