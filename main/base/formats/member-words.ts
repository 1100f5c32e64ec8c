/**
 * Derives the words that two people compare to verify a device. They are six words from the English BIP-39 list,
 * encoding 66 bits of the SHA-256 of the member id, which is the device's public key. Forging a key with the same words
 * takes about 2⁶⁶ attempts.
 */
import { createHash } from 'node:crypto';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import type { MemberId } from '../../../p2p/index.ts';

const WORDS = 6;
const BITS_PER_WORD = 11;
/** A prefix for domain separation. */
const DOMAIN = 'ringleaf member words 1\0';

export function memberWords(member: MemberId): readonly string[] {
  return hashToWords(createHash('sha256').update(DOMAIN).update(member).digest());
}

/** Encodes the first 66 bits of a hash as six words. */
export function hashToWords(hash: Uint8Array): readonly string[] {
  const digest = Buffer.from(hash);
  let bits = (digest.readBigUInt64BE(0) << 8n) | BigInt(digest.readUInt8(8));
  bits >>= BigInt(72 - WORDS * BITS_PER_WORD);
  const words: string[] = [];
  for (let at = 0; at < WORDS; at += 1) {
    words.unshift(wordlist[Number(bits & 2_047n)] ?? '');
    bits >>= BigInt(BITS_PER_WORD);
  }
  return words;
}
