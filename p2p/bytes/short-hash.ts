/**
 * Truncated SHA-256 of short inputs. Each request computes several, and creating a hasher costs more than using it, so
 * two hashers are reused.
 */
import { sha256 } from '@noble/hashes/sha2.js';

const SHA256_BYTES = 32;
const fresh = sha256.create();
const used = sha256.create();
const digest = new Uint8Array(SHA256_BYTES);

/** @returns the first `length` bytes of the digest. */
export function shortHash(bytes: Uint8Array, length: number): Uint8Array {
  fresh._cloneInto(used).update(bytes).digestInto(digest);
  return digest.slice(0, length);
}
