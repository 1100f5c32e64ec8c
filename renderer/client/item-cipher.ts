/**
 * Encrypts the items of `localStorage` with one key.
 *
 *     name    ringleaf.encrypted: · id of the key · : · keyed BLAKE2b(name)
 *     value   random nonce:24 · XChaCha20-Poly1305(name as JSON · newline · value, stored name as associated data)
 *
 * Browsers count their quota in characters, so each character of a value holds 15 bits.
 */
import { xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { bytesToHex, concatBytes } from '@noble/ciphers/utils.js';
import { blake2b } from '@noble/hashes/blake2.js';
import { fromBase64 } from './base64.ts';
import { ENCRYPTED_PREFIX } from './storage-items.ts';

const KEY_BYTES = 32;
const ID_BYTES = 6;
const HASH_BYTES = 16;
const NONCE_BYTES = 24;
const CHAR_BITS = 15;
/** The characters lie above the control characters and below the surrogates. */
const FIRST_CHAR = 0x100;
/** Marks the end of the bytes, because the padding of the last character can fill another byte. */
const END = 0x80;

const utf8 = (text: string): Uint8Array => new TextEncoder().encode(text);

export class ItemCipher {
  /** Begins the stored name of each item of this key. */
  readonly prefix: string;
  readonly #nameKey: Uint8Array;
  readonly #valueKey: Uint8Array;
  readonly #storedNames = new Map<string, string>();

  /** @param key In base64. */
  constructor(key: string) {
    const derive = (use: string, dkLen: number): Uint8Array => blake2b(utf8(use), { key: fromBase64(key), dkLen });
    this.prefix = `${ENCRYPTED_PREFIX}${bytesToHex(derive('id', ID_BYTES))}:`;
    this.#nameKey = derive('name', KEY_BYTES);
    this.#valueKey = derive('value', KEY_BYTES);
  }

  storedName(name: string): string {
    const stored =
      this.#storedNames.get(name) ??
      this.prefix + bytesToHex(blake2b(utf8(name), { key: this.#nameKey, dkLen: HASH_BYTES }));
    this.#storedNames.set(name, stored);
    return stored;
  }

  encrypt(name: string, value: string): string {
    const nonce = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
    const cipher = xchacha20poly1305(this.#valueKey, nonce, utf8(this.storedName(name)));
    const bytes = concatBytes(nonce, cipher.encrypt(utf8(`${JSON.stringify(name)}\n${value}`)), Uint8Array.of(END));
    return new TextDecoder('utf-16le').decode(regroup(bytes, 8, CHAR_BITS).map((code) => code + FIRST_CHAR));
  }

  /** Returns `undefined` if the item is missing or damaged. */
  decrypt(storedName: string, stored: string | null): { readonly name: string; readonly value: string } | undefined {
    if (!stored) return undefined;
    const codes = new Uint16Array(stored.length).map((_, index) => stored.charCodeAt(index) - FIRST_CHAR);
    const bytes = new Uint8Array(regroup(codes, CHAR_BITS, 8));
    try {
      const cipher = xchacha20poly1305(this.#valueKey, bytes.subarray(0, NONCE_BYTES), utf8(storedName));
      const text = new TextDecoder().decode(cipher.decrypt(bytes.subarray(NONCE_BYTES, bytes.lastIndexOf(END))));
      const newline = text.indexOf('\n');
      return { name: JSON.parse(text.slice(0, newline)) as string, value: text.slice(newline + 1) };
    } catch {
      return undefined;
    }
  }
}

/** Splits the bits of `input` into groups of another width, and pads the last group with zeros. */
function regroup(input: Uint8Array | Uint16Array, fromBits: number, toBits: number): Uint16Array<ArrayBuffer> {
  const output = new Uint16Array(Math.ceil((input.length * fromBits) / toBits));
  const mask = (1 << toBits) - 1;
  let [buffer, bits, length] = [0, 0, 0];
  for (const group of input) {
    buffer = (buffer << fromBits) | group;
    for (bits += fromBits; bits >= toBits; bits -= toBits) output[length++] = (buffer >> (bits - toBits)) & mask;
  }
  if (bits > 0) output[length] = (buffer << (toBits - bits)) & mask;
  return output;
}
