/** A `ByteWriter` that refers to large byte arrays instead of copying them. Its result is a list of pieces. */
import { ByteWriter } from './byte-writer.ts';

/** Copying a shorter array costs less than handling another piece. */
const REFERENCED_BYTES_MIN = 64 * 1024;

export class PieceWriter extends ByteWriter {
  #pieces: Uint8Array[] | undefined;

  override raw(bytes: Uint8Array): this {
    if (bytes.length < REFERENCED_BYTES_MIN) return super.raw(bytes);
    (this.#pieces ??= []).push(this.finish(), bytes);
    return this;
  }

  /** Returns a single array if nothing large was written. */
  finishPieces(): Uint8Array | readonly Uint8Array[] {
    return this.#pieces === undefined ? this.finish() : [...this.#pieces, this.finish()];
  }
}
