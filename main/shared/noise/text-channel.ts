/** Carries texts of any length in Noise transport messages. A text ends with the first message that is not full. */
import { concatBytes } from '@noble/hashes/utils.js';
import { type Bytes, type Ciphers, MESSAGE_BYTES_MAX, TAG_BYTES } from './handshake.ts';

const PIECE_BYTES = MESSAGE_BYTES_MAX - TAG_BYTES;

export class TextChannel {
  readonly #ciphers: Ciphers;
  readonly #bytesMax: number;
  readonly #pieces: Uint8Array[] = [];

  /** @param bytesMax The limit for a received text, in UTF-8. */
  constructor(ciphers: Ciphers, bytesMax = Infinity) {
    this.#ciphers = ciphers;
    this.#bytesMax = bytesMax;
  }

  /** Returns the messages, which must all be sent in order. */
  encrypt(text: string): readonly Bytes[] {
    const bytes = new TextEncoder().encode(text);
    return Array.from({ length: Math.floor(bytes.length / PIECE_BYTES) + 1 }, (_, index) =>
      this.#ciphers.sending.encrypt(bytes.subarray(index * PIECE_BYTES, (index + 1) * PIECE_BYTES)),
    );
  }

  /**
   * @returns the text that this message completes, or `undefined` if more messages follow.
   * @throws if the message is not authentic, or the text is too long. The connection must then be closed.
   */
  decrypt(message: Uint8Array): string | undefined {
    const piece = this.#ciphers.receiving.decrypt(message);
    if (this.#pieces.length * PIECE_BYTES + piece.length > this.#bytesMax)
      throw new RangeError(`The text has more than ${this.#bytesMax} bytes.`);
    this.#pieces.push(piece);
    if (piece.length === PIECE_BYTES) return undefined;
    return new TextDecoder().decode(concatBytes(...this.#pieces.splice(0)));
  }
}
