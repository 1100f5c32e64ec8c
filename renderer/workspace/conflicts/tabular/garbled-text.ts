/**
 * Detects a version of a CSV file that a program has read or extended in another encoding. Excel opens UTF-8 as
 * Windows-1252, and saves the old bytes beside new ones. No single encoding then decodes the file: it has either
 * `MÃ¼ller` or `P�rez`, and a merge would save that.
 */
import type { Sibling } from '../../../../main/contract/index.ts';
import { fromBase64 } from '../../../client/base64.ts';
import { asText } from '../../../client/sibling.ts';
import { isCsv } from '../../../../main/shared/csv/separator.ts';
import { decodeAs } from '../../../../main/shared/decode-text.ts';

const WORD = /[A-Za-z\P{ASCII}]+/gu;
const NON_ASCII = /\P{ASCII}/u;
/** Text in a code page hardly ever decodes to such a word as UTF-8. */
const LATIN_WORD = /^(?=.*[A-Za-z])[A-Za-zÀ-ſ]+$/;
const REPLACEMENT = '\uFFFD';

export function hasGarbledCsv(siblings: readonly Sibling[], base: Sibling | undefined): boolean {
  const living = siblings.filter(({ deleted }) => !deleted);
  if (!living.some(({ contentType }) => isCsv(contentType))) return false;
  const original = new Set(base && wordsOf(base));
  const words = living.flatMap(wordsOf);
  const misread = misreadings(
    [...original, ...words, ...living.flatMap(utf8WordsInCodePage)],
    [base, ...living].flatMap((version) => version?.text?.charset ?? []),
  );
  return words.some((word) => !original.has(word) && (word.includes(REPLACEMENT) || misread.has(word)));
}

function wordsOf(version: Sibling): readonly string[] {
  const { encoding, value } = asText(version);
  return encoding === 'utf8' ? nonAsciiWords(value ?? '') : [];
}

function utf8WordsInCodePage({ encoding, text, value }: Sibling): readonly string[] {
  if (encoding !== 'base64' || text === undefined) return [];
  return nonAsciiWords(decodeAs(fromBase64(value ?? ''), 'utf-8')).filter((word) => LATIN_WORD.test(word));
}

function nonAsciiWords(text: string): readonly string[] {
  if (!NON_ASCII.test(text)) return [];
  return [...new Set(text.replace(/^\uFEFF/, '').match(WORD))].filter((word) => NON_ASCII.test(word));
}

/** The words as they appear if their UTF-8 is decoded with a code page. */
function misreadings(words: readonly string[], charsets: readonly string[]): ReadonlySet<string> {
  const bytes = new TextEncoder().encode(`${words.join('\n')}\n`);
  const codePages = new Set(['windows-1252', ...charsets.filter((charset) => !charset.startsWith('utf-'))]);
  return new Set([...codePages].flatMap((page) => decodeAs(bytes, page).split('\n')));
}
