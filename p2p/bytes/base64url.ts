/** Base64 with the URL alphabet and no padding (RFC 4648, section 5). */
import { utf8DecodeOnce, utf8Encode } from './utf8.ts';

const LETTERS = utf8Encode('ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_');
const NO_LETTER = 64;
/** Maps a character code to its 6-bit value, or to `NO_LETTER`. */
const VALUES = new Uint8Array(128).fill(NO_LETTER);
for (const [value, letter] of LETTERS.entries()) VALUES[letter] = value;
/** Saves an allocation for each context token. */
const scratch = new Uint8Array(1_024);

export function toBase64url(bytes: Uint8Array): string {
  const total = Math.ceil((bytes.length * 4) / 3);
  const letters = total <= scratch.length ? scratch : new Uint8Array(total);
  let length = 0;
  for (let index = 0; index < bytes.length; index += 3) {
    const word = ((bytes[index] ?? 0) << 16) | ((bytes[index + 1] ?? 0) << 8) | (bytes[index + 2] ?? 0);
    for (let shift = 18; shift >= 0 && length < total; shift -= 6)
      letters[length++] = LETTERS[(word >> shift) & 63] ?? 0;
  }
  return utf8DecodeOnce(letters.subarray(0, total));
}

/** Returns `undefined` unless the text is a canonical output of `toBase64url`. */
export function fromBase64url(text: string): Uint8Array | undefined {
  const bytes = new Uint8Array(Math.floor((text.length * 3) / 4));
  let word = 0;
  let bits = 0;
  let length = 0;
  for (let index = 0; index < text.length; index += 1) {
    const value = VALUES[text.charCodeAt(index)] ?? NO_LETTER;
    if (value === NO_LETTER) return undefined;
    word = ((word << 6) | value) & 0xffff;
    bits += 6;
    if (bits >= 8) {
      bits -= 8;
      bytes[length++] = (word >> bits) & 0xff;
    }
  }
  // Reject non-canonical input: a surplus character or non-zero padding bits.
  return bits < 6 && (word & ((1 << bits) - 1)) === 0 ? bytes : undefined;
}
