/**
 * XChaCha20, its AEAD and keyed BLAKE2b, from libsodium. Where its binary does not load, the noble libraries give the
 * same bytes more slowly.
 *
 * The binary is loaded directly, because the desktop app ships none of the package's loaders. Pinned: sodium-native 5.3.
 */
import { createRequire } from 'node:module';

type Bytes = Uint8Array;

/** Each function fills `output`. The caller must ensure all lengths, because the binary does not check them. */
export interface Primitives {
  encrypt(output: Bytes, input: Bytes, associated: Bytes, nonce: Bytes, key: Bytes): void;
  /** Returns false if authentication fails. */
  decrypt(output: Bytes, input: Bytes, associated: Bytes, nonce: Bytes, key: Bytes): boolean;
  xor(output: Bytes, input: Bytes, nonce: Bytes, key: Bytes): void;
  hash(output: Bytes, input: Bytes, key: Bytes): void;
}

type Span = [buffer: ArrayBufferLike, offset: number, length: number];

/** Each function returns a negative number on failure. */
interface Sodium {
  crypto_aead_xchacha20poly1305_ietf_encrypt(...args: Parameters<Primitives['encrypt']>): number;
  crypto_aead_xchacha20poly1305_ietf_decrypt(...args: Parameters<Primitives['decrypt']>): number;
  crypto_stream_xchacha20_xor(...args: Parameters<Primitives['xor']>): number;
  crypto_generichash(...args: [...Span, ...Span, ...Span]): number;
}

const PREBUILD = `sodium-native/prebuilds/${process.platform}-${process.arch}/sodium-native.node`;

export async function loadPrimitives(binary = PREBUILD): Promise<Primitives> {
  try {
    return nativePrimitives(createRequire(import.meta.url)(binary) as Sodium);
  } catch {
    return (await import('./portable.ts')).portablePrimitives;
  }
}

function nativePrimitives(sodium: Sodium): Primitives {
  return {
    encrypt: (output, input, associated, nonce, key) =>
      check(sodium.crypto_aead_xchacha20poly1305_ietf_encrypt(output, input, associated, nonce, key)),
    decrypt: (output, input, associated, nonce, key) =>
      sodium.crypto_aead_xchacha20poly1305_ietf_decrypt(output, input, associated, nonce, key) >= 0,
    xor: (output, input, nonce, key) => check(sodium.crypto_stream_xchacha20_xor(output, input, nonce, key)),
    hash: (output, input, key) =>
      check(
        sodium.crypto_generichash(
          output.buffer,
          output.byteOffset,
          output.length,
          input.buffer,
          input.byteOffset,
          input.length,
          key.buffer,
          key.byteOffset,
          key.length,
        ),
      ),
  };
}

function check(status: number): void {
  if (status < 0) throw new Error(`libsodium failed with status ${status}.`);
}
