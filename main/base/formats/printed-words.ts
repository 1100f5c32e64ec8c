/**
 * Spells 16 bytes as twelve words. A team's recovery words follow BIP 39. A computer's unlock words invert its four
 * checksum bits, so no text is valid as both. No error quotes a word.
 */
import { randomBytes } from 'node:crypto';
import { entropyToMnemonic, mnemonicToEntropy, validateMnemonic } from '@scure/bip39';
import { wordlist } from '@scure/bip39/wordlists/english.js';
import { DataKey, DATA_KEY_SECRET_BYTES } from '../../../storage/cipher/data-key.ts';
import { ApiError } from '../../contract/api-error.ts';
import { t } from '../../shared/messages/access.ts';

const WORDS = 12;
export const WORDS_CHARS_MAX = 1_000;
/** The checksum's bits in the index of the last word. */
const CHECKSUM_MASK = 0b1111;
const MESSAGES = {
  recovery: { count: 'wordCount', unknown: 'wordUnknown', mixedUp: 'notRecoveryWords' },
  unlock: { count: 'unlockWordCount', unknown: 'unlockWordUnknown', mixedUp: 'notUnlockWords' },
} as const;

export function newDataKey(): Promise<DataKey> {
  return DataKey.from(randomBytes(DATA_KEY_SECRET_BYTES));
}

/** Returns the unlock words, separated by spaces. */
export function unlockWordsOf(key: DataKey): string {
  return invertChecksum(entropyToMnemonic(key.secret, wordlist).split(' '));
}

/** Rejects with ApiError `BAD_REQUEST` unless the text has valid unlock words. */
export async function keyOfWords(typed: string): Promise<DataKey> {
  return DataKey.from(bytesOfWords(typed, 'unlock'));
}

/** @throws ApiError `BAD_REQUEST` unless the text has twelve words of the list with the checksum of `kind`. */
export function bytesOfWords(typed: string, kind: keyof typeof MESSAGES): Uint8Array {
  const { count, unknown, mixedUp } = MESSAGES[kind];
  const words = wordsIn(typed);
  if (words.length !== WORDS) throw new ApiError('BAD_REQUEST', t.phrase(count, { count: words.length }));
  const position = words.findIndex((word) => !wordlist.includes(word)) + 1;
  if (position > 0) throw new ApiError('BAD_REQUEST', t.phrase(unknown, { position }));
  const mnemonics = { recovery: words.join(' '), unlock: invertChecksum(words) };
  if (validateMnemonic(mnemonics[kind], wordlist)) return mnemonicToEntropy(mnemonics[kind], wordlist);
  const isOtherKind = Object.values(mnemonics).some((mnemonic) => validateMnemonic(mnemonic, wordlist));
  throw new ApiError('BAD_REQUEST', t.phrase(isOtherKind ? mixedUp : 'wordsMistyped'));
}

function invertChecksum(words: readonly string[]): string {
  return words.map((word, at) => (at < WORDS - 1 ? word : wordlist[wordlist.indexOf(word) ^ CHECKSUM_MASK])).join(' ');
}

/** Ignores case and punctuation. Words with distinct numbers are sorted by them, since a sheet may be read by column. */
function wordsIn(typed: string): readonly string[] {
  const text = typed.normalize('NFKC').toLowerCase();
  const found = [...text.matchAll(/(?:(\d{1,2})[^\p{L}\d]*)?(\p{L}+)/gu)];
  const numbers = new Set(found.flatMap(([, number]) => number ?? []));
  if (numbers.size === found.length) found.sort((a, b) => Number(a[1]) - Number(b[1]));
  return found.map(([, , word = '']) => word);
}
