/**
 * Noise's cipher on libsodium, which works in place and has little overhead per frame. Electron has no other native
 * ChaCha20-Poly1305. Noise's default is used if the binary does not load.
 *
 * The binary is loaded directly, so that the desktop app ships one file and none of the package's loaders. Pinned:
 * sodium-native 5.3.
 */
import { createRequire } from 'node:module';
import type { ICryptoInterface } from '@libp2p/noise';
import { defaultCrypto } from '@libp2p/noise/crypto';
import { Uint8ArrayList } from 'uint8arraylist';

export const TAG_BYTES = 16;
const PREBUILD = `sodium-native/prebuilds/${process.platform}-${process.arch}/sodium-native.node`;

/** The binary does not check lengths. @returns a negative number on failure. */
type Aead = (output: Uint8Array, input: Uint8Array, ad: Uint8Array, nonce: Uint8Array, key: Uint8Array) => number;

interface Sodium {
  readonly crypto_aead_chacha20poly1305_ietf_encrypt: Aead;
  readonly crypto_aead_chacha20poly1305_ietf_decrypt: Aead;
}

/** Plaintext that the cipher may overwrite. It is followed by room for the tag. */
export class InPlace extends Uint8ArrayList {
  readonly withTag: Uint8Array;

  constructor(withTag: Uint8Array) {
    super(withTag.subarray(0, -TAG_BYTES));
    this.withTag = withTag;
  }
}

export function noiseCipher(binary = PREBUILD): ICryptoInterface {
  const sodium = load(binary);
  if (sodium === undefined) return defaultCrypto;
  return {
    ...defaultCrypto,
    chaCha20Poly1305Encrypt(plaintext, nonce, ad, key) {
      const text = plaintext.subarray();
      const sealed = plaintext instanceof InPlace ? plaintext.withTag : Buffer.allocUnsafe(text.length + TAG_BYTES);
      if (sodium.crypto_aead_chacha20poly1305_ietf_encrypt(sealed, text, ad, nonce, key) < 0)
        throw new Error('A Noise frame could not be encrypted.');
      return sealed;
    },
    chaCha20Poly1305Decrypt(ciphertext, nonce, ad, key, into) {
      const sealed = ciphertext.subarray();
      const length = sealed.length - TAG_BYTES;
      if (length < 0) throw new RangeError(`A Noise frame has an invalid length of ${sealed.length} bytes.`);
      const text = into?.length === length ? into : Buffer.allocUnsafe(length);
      if (sodium.crypto_aead_chacha20poly1305_ietf_decrypt(text, sealed, ad, nonce, key) < 0)
        throw new Error('A Noise frame failed authentication.');
      return text;
    },
  };
}

function load(binary: string): Sodium | undefined {
  try {
    return createRequire(import.meta.url)(binary) as Sodium;
  } catch {
    return undefined;
  }
}
