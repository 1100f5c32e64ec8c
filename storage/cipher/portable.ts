/** The functions of `primitives.ts` in JavaScript. This module loads only where libsodium does not. */
import { xchacha20, xchacha20poly1305 } from '@noble/ciphers/chacha.js';
import { blake2b } from '@noble/hashes/blake2.js';

type Bytes = Uint8Array;

export const portablePrimitives = {
  encrypt(output: Bytes, input: Bytes, associated: Bytes, nonce: Bytes, key: Bytes): void {
    output.set(xchacha20poly1305(key, nonce, associated).encrypt(input));
  },
  decrypt(output: Bytes, input: Bytes, associated: Bytes, nonce: Bytes, key: Bytes): boolean {
    try {
      output.set(xchacha20poly1305(key, nonce, associated).decrypt(input));
      return true;
    } catch {
      return false;
    }
  },
  xor(output: Bytes, input: Bytes, nonce: Bytes, key: Bytes): void {
    output.set(xchacha20(key, nonce, input));
  },
  hash(output: Bytes, input: Bytes, key: Bytes): void {
    output.set(blake2b(input, { key, dkLen: output.length }));
  },
};
