/** Creates and reads recovery words, and derives their key. No error quotes a word. */
import { hkdfSync } from 'node:crypto';
import { generateMnemonic, mnemonicToEntropy, validateMnemonic } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import type { Signer } from '../../../p2p/index.ts';
import { SEED_BYTES, signerFromSeed } from '../../../p2p/libp2p/keys/identity.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/access.ts';

const WORDS = 12;
const ENTROPY_BITS = 128;
/** Printed words depend on this text. */
const DOMAIN = 'ringleaf recovery key 1';

export function newRecoveryWords(): string {
  return generateMnemonic(wordlist, ENTROPY_BITS);
}

/** @throws ApiError `BAD_REQUEST` unless the text has twelve words of the list with a valid checksum. */
export function recoverySigner(typed: string, teamId: string): Promise<Signer> {
  const words = wordsIn(typed);
  if (words.length !== WORDS) throw new ApiError('BAD_REQUEST', t.phrase('wordCount', { count: words.length }));
  const position = words.findIndex((word) => !wordlist.includes(word)) + 1;
  if (position > 0) throw new ApiError('BAD_REQUEST', t.phrase('wordUnknown', { position }));
  const mnemonic = words.join(' ');
  if (!validateMnemonic(mnemonic, wordlist)) throw new ApiError('BAD_REQUEST', t.phrase('wordsMistyped'));
  const seed = hkdfSync('sha256', mnemonicToEntropy(mnemonic, wordlist), teamId, DOMAIN, SEED_BYTES);
  return signerFromSeed(new Uint8Array(seed));
}

/** Ignores case and punctuation. Words with distinct numbers are sorted by them, since a sheet may be read by column. */
function wordsIn(typed: string): readonly string[] {
  const text = typed.normalize('NFKC').toLowerCase();
  const found = [...text.matchAll(/(?:(\d{1,2})[^\p{L}\d]*)?(\p{L}+)/gu)];
  const numbers = new Set(found.flatMap(([, number]) => number ?? []));
  if (numbers.size === found.length) found.sort((a, b) => Number(a[1]) - Number(b[1]));
  return found.map(([, , word = '']) => word);
}
