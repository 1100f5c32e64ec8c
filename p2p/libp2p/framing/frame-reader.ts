/**
 * Splits a byte stream into frames: `[u32 length, big endian][payload]`.
 *
 *     chunks  |len|pay|load|len|…   →   payload, payload, …
 *
 * A length over the limit throws before any payload is buffered. Beyond a first buffer, memory grows with the bytes
 * received, never with the claimed length. A large frame that exceeds the shared budget is skipped: its bytes are counted but discarded.
 */
import { sharedCopy } from '../../bytes/shared-copy.ts';
import { FRAME_BYTES } from '../../wire/limits.ts';
import type { Release } from './large-frame-budget.ts';
import { LargeFrameBudget } from './large-frame-budget.ts';

export const FRAME_HEADER_BYTES = 4;
/**
 * Frames up to this size are copied, so that they do not keep a 64 KiB chunk alive, unless they fill half of their
 * chunk.
 */
const COPY_MAX_BYTES = 16 * 1024;
/** The first buffer of a fragmented frame has room for a file part. It doubles as more bytes arrive. */
const BUFFER_MIN_BYTES = 1024 * 1024;
const NOTHING = new Uint8Array(0);

export class FrameTooLargeError extends Error {
  readonly code = 'FRAME_TOO_LARGE';
}

/** A chunk as libp2p delivers it: a byte array or a list of them. */
export type Chunk = Uint8Array | Iterable<Uint8Array>;

export class FrameReader {
  #maxBytes: number;
  /** The partial frame, in its first `#buffered` bytes. */
  #buffer = NOTHING;
  #buffered = 0;
  readonly #header = new Uint8Array(FRAME_HEADER_BYTES);
  #headerFilled = 0;
  #needed: number | undefined;
  /** Number of frames whose header has been read. */
  #headersRead = 0;
  /** Releases the current frame's budget. `undefined` while the frame is being skipped. */
  #release: Release | undefined;
  #skippedFrames = 0;
  #isFinished = false;
  readonly #large: LargeFrameBudget;

  /** @param large Shared by all readers of a host. */
  constructor(maxBytes: number = FRAME_BYTES, large = new LargeFrameBudget()) {
    this.#maxBytes = maxBytes;
    this.#large = large;
  }

  get skippedFrames(): number {
    return this.#skippedFrames;
  }

  /** Stops reading, and discards the rest of the current chunk. */
  end(): void {
    this.#isFinished = true;
    this.#release?.();
    this.#release = undefined;
    this.#buffer = NOTHING;
  }

  /** The sequence number of the partially received frame, or `undefined` between frames. */
  get currentFrame(): number | undefined {
    return this.#needed === undefined ? undefined : this.#headersRead;
  }

  /** Bytes received of the current frame. */
  get receivedBytes(): number {
    return this.#buffered;
  }

  /** Bytes of the current frame that are still to come, or 0 between frames. */
  get missingBytes(): number {
    return (this.#needed ?? 0) - this.#buffered;
  }

  /** Takes effect from the next frame on. */
  setMaxBytes(maxBytes: number): void {
    this.#maxBytes = maxBytes;
  }

  /**
   * Consumes a chunk and calls `onFrame` for each completed frame.
   * @throws FrameTooLargeError, after which the stream is unusable.
   */
  push(chunk: Chunk, onFrame: (payload: Uint8Array) => void): void {
    if (chunk instanceof Uint8Array) this.#take(chunk, onFrame);
    else for (const part of chunk) this.#take(part, onFrame);
  }

  #take(bytes: Uint8Array, onFrame: (payload: Uint8Array) => void): void {
    let at = 0;
    while (!this.#isFinished && (at < bytes.byteLength || this.#needed === 0)) {
      if (this.#needed === undefined) {
        at += this.#takeHeader(bytes, at);
        continue;
      }
      const missing = this.#needed - this.#buffered;
      const part = bytes.subarray(at, at + missing);
      at += part.byteLength;
      if (part.byteLength < missing) {
        this.#keep(part, this.#needed);
        return;
      }
      const payload = this.#finish(part, this.#needed);
      if (payload !== undefined) onFrame(payload);
    }
  }

  /** Copies the bytes, so that a frame arriving in tiny chunks does not keep every chunk alive. */
  #keep(part: Uint8Array, needed: number): void {
    const filled = this.#buffered + part.byteLength;
    if (this.#release === undefined) {
      this.#buffered = filled;
      return;
    }
    if (filled > this.#buffer.byteLength) {
      // The buffer need not be zeroed, because it is passed on only when every byte has been written.
      const grown = new Uint8Array(
        Buffer.allocUnsafeSlow(Math.min(needed, Math.max(2 * filled, BUFFER_MIN_BYTES))).buffer,
      );
      grown.set(this.#buffer.subarray(0, this.#buffered));
      this.#buffer = grown;
    }
    this.#buffer.set(part, this.#buffered);
    this.#buffered = filled;
  }

  #takeHeader(bytes: Uint8Array, at: number): number {
    const part = bytes.subarray(at, at + FRAME_HEADER_BYTES - this.#headerFilled);
    this.#header.set(part, this.#headerFilled);
    this.#headerFilled += part.byteLength;
    if (this.#headerFilled === FRAME_HEADER_BYTES) {
      const length = new DataView(this.#header.buffer).getUint32(0);
      if (length > this.#maxBytes) {
        throw new FrameTooLargeError(`A frame of ${length} bytes exceeds the limit of ${this.#maxBytes}.`);
      }
      this.#needed = length;
      this.#release = this.#large.take(length);
      this.#skippedFrames += Number(this.#release === undefined);
      this.#headersRead += 1;
      this.#headerFilled = 0;
    }
    return part.byteLength;
  }

  /** Returns `undefined` if the frame was skipped. */
  #finish(last: Uint8Array, needed: number): Uint8Array | undefined {
    const release = this.#release;
    if (release === undefined) this.#buffered = 0;
    const assembled = release && this.#assemble(last, needed);
    release?.();
    this.#release = undefined;
    this.#needed = undefined;
    return assembled;
  }

  #assemble(last: Uint8Array, needed: number): Uint8Array {
    if (this.#buffered === 0)
      return needed > COPY_MAX_BYTES || last.buffer.byteLength <= 2 * needed ? last : sharedCopy(last);
    this.#keep(last, needed);
    const assembled = this.#buffer.subarray(0, needed);
    this.#buffer = NOTHING;
    this.#buffered = 0;
    return assembled;
  }
}

/** The four bytes before a payload. */
export function frameHeader(length: number): Uint8Array {
  const header = new Uint8Array(FRAME_HEADER_BYTES);
  new DataView(header.buffer).setUint32(0, length);
  return header;
}
