/**
 * Reads the format of `ByteWriter` from untrusted input. Every length is checked against its limit and against the
 * remaining bytes before anything is allocated.
 */
import { utf8Decode } from './utf8.ts';

/** The input could not be decoded. Always caught at the boundary where untrusted bytes enter. */
export class MalformedError extends Error {
  readonly code = 'MALFORMED';
}

const float = new DataView(new ArrayBuffer(8));

export class ByteReader {
  readonly #bytes: Uint8Array;
  #offset = 0;

  /** Subclasses are wrapped in a plain view, because `slice` on Node's Buffer does not copy. */
  constructor(bytes: Uint8Array) {
    const isPlain = Object.getPrototypeOf(bytes) === Uint8Array.prototype;
    this.#bytes = isPlain ? bytes : new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get left(): number {
    return this.#bytes.length - this.#offset;
  }

  /** A view of the unread bytes. */
  get rest(): Uint8Array {
    return this.#bytes.subarray(this.#offset);
  }

  u8(): number {
    const value = this.#bytes[this.#offset];
    if (value === undefined) throw new MalformedError('unexpected end of input');
    this.#offset += 1;
    return value;
  }

  /** @throws MalformedError if the value exceeds `max` or is not in its shortest encoding. */
  varint(max = Number.MAX_SAFE_INTEGER): number {
    let value = 0;
    let scale = 1;
    for (let index = 0; index < 8; index += 1) {
      const byte = this.u8();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) {
        if (byte === 0 && index > 0) throw new MalformedError('non-canonical varint');
        if (value > max) throw new MalformedError(`${value} exceeds the maximum of ${max}`);
        return value;
      }
      scale *= 0x80;
    }
    throw new MalformedError('the varint is too long');
  }

  /** @throws MalformedError for anything but 0 and 1. */
  flag(): boolean {
    const value = this.u8();
    if (value > 1) throw new MalformedError(`invalid boolean: ${value}`);
    return value === 1;
  }

  f64(): number {
    for (let index = 0; index < 8; index += 1) float.setUint8(index, this.u8());
    return float.getFloat64(0);
  }

  /** Returns a view into the input, without copying. */
  raw(length: number): Uint8Array {
    const from = this.skip(length);
    return this.#bytes.subarray(from, this.#offset);
  }

  bytes(max: number): Uint8Array {
    return this.raw(this.varint(max));
  }

  text(maxBytes: number): string {
    const from = this.skip(this.varint(maxBytes));
    try {
      return utf8Decode(this.#bytes, from, this.#offset);
    } catch {
      throw new MalformedError('text is not UTF-8');
    }
  }

  /** @throws MalformedError if unread bytes remain. */
  end(): void {
    if (this.left > 0) throw new MalformedError(`${this.left} trailing bytes`);
  }

  /** @returns the offset of the first skipped byte. */
  skip(length: number): number {
    if (length > this.left) throw new MalformedError('unexpected end of input');
    const from = this.#offset;
    this.#offset += length;
    return from;
  }
}
