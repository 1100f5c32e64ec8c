/** Creates and reads recovery words, and derives their key. No error quotes a word. */
import { hkdfSync } from 'node:crypto';
import { generateMnemonic } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import type { Signer } from '../../../p2p/index.ts';
import { SEED_BYTES, signerFromSeed } from '../../../p2p/libp2p/keys/identity.ts';
import { bytesOfWords } from '../../base/formats/printed-words.ts';

const ENTROPY_BITS = 128;
/** Printed words depend on this text. */
const DOMAIN = 'ringleaf recovery key 1';

export function newRecoveryWords(): string {
  return generateMnemonic(wordlist, ENTROPY_BITS);
}

/** @throws ApiError `BAD_REQUEST` unless the text has twelve words of the list with a valid checksum. */
export function recoverySigner(typed: string, teamId: string): Promise<Signer> {
  const seed = hkdfSync('sha256', bytesOfWords(typed, 'recovery'), teamId, DOMAIN, SEED_BYTES);
  return signerFromSeed(new Uint8Array(seed));
}
