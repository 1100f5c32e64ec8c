/** Translates a loose query into FTS5 expressions over indexed terms. */
import { JOINED, type LooseQuery, type Part } from '../../shared/search/loose.ts';
import { isUnspaced, termsOf, type QueryWord } from '../../shared/search/words.ts';
import { quoted, type Terms } from './vocabulary.ts';

/** The most terms that one query expands into. FTS5 reads a page of each segment for each of them. */
const INSIDE_TERMS_MAX = 256;
const SLIP_TERMS_MAX = 64;
/** `words` has a list for each prefix up to this length. For a longer one, FTS5 merges the lists of all its terms. */
const LISTED_PREFIX_CHARS = 4;
/** A prefix of more terms than `MERGED_TERMS_MAX` is too slow to merge again, and stands for the first few of them. */
const MERGED_TERMS_MAX = 500;
/** The terms that loose hits use for such a prefix. The answer is then `cut`. */
const BEGUN_TERMS_MAX = 32;

interface LooseMatch {
  /** `undefined` if no key can match. */
  readonly match: string | undefined;
  /** More terms match than the expression names. */
  readonly isCut: boolean;
}

interface Expansion {
  /** The FTS5 phrases for each word. */
  readonly terms: ReadonlyMap<string, readonly string[]>;
  readonly isCut: boolean;
}

/** False if a word begins no term. FTS5 would merge the lists of the other words before it noticed. */
export function mayMatchExactly(words: readonly QueryWord[], vocabulary: Terms): boolean {
  return words.every((word) => word.some((one) => isUnspaced(one) || mayBegin(one, vocabulary)));
}

function mayBegin(word: string, vocabulary: Terms): boolean {
  return word.length <= LISTED_PREFIX_CHARS || vocabulary.beginning(word, 1).length > 0;
}

/**
 * Yields the expression for other spellings and the insides of words, and then the one that also allows slips. Each is
 * built on demand, and may omit keys that the exact query or the previous expression matches.
 */
export function* looseMatchesOf(query: LooseQuery, vocabulary: Terms): Generator<LooseMatch> {
  const parts = query.flat(2);
  const words = parts.flatMap(({ word, isWhole }) => (isWhole === true || isUnspaced(word[0]) ? [] : word));
  // The exact query has already read the beginnings of a single word.
  const begun = beginningsOf(parts.length === 1 ? [] : words, vocabulary);
  const inside = expand(words, INSIDE_TERMS_MAX, (word, limit) => vocabulary.containing(word, limit));
  const close = (word: string): readonly string[] => [
    ...(begun.terms.get(word) ?? []),
    ...(mayBegin(JOINED + word, vocabulary) ? [`"${JOINED}${word}"*`] : []),
    ...(inside.terms.get(word) ?? []),
  ];
  yield { match: expressionOf(query, close), isCut: begun.isCut || inside.isCut };

  const slips = expand(words, SLIP_TERMS_MAX, (word, limit) => vocabulary.slipsOf(word, limit));
  const far = (word: string): readonly string[] => [
    ...(parts.length === 1 ? [] : close(word)),
    ...(slips.terms.get(word) ?? []),
  ];
  const hasSlips = slips.terms.values().some((terms) => terms.length > 0);
  yield { match: hasSlips ? expressionOf(query, far) : undefined, isCut: slips.isCut };
}

function beginningsOf(words: readonly string[], vocabulary: Terms): Expansion {
  const terms = new Map<string, readonly string[]>();
  let isCut = false;
  for (const word of words) {
    const found = word.length > LISTED_PREFIX_CHARS ? vocabulary.beginning(word, MERGED_TERMS_MAX + 1) : undefined;
    if (found !== undefined && (found.length <= 1 || found.length > MERGED_TERMS_MAX)) {
      terms.set(word, quoted(found.slice(0, BEGUN_TERMS_MAX)));
      isCut ||= found.length > MERGED_TERMS_MAX;
    } else terms.set(word, [`"${word}"*`]);
  }
  return { terms, isCut };
}

/** Shares `max` terms among the words. Long words go first, because they leave most of their share to the others. */
function expand(
  words: readonly string[],
  max: number,
  termsFor: (word: string, limit: number) => readonly string[],
): Expansion {
  const sorted = [...new Set(words)].sort((a, b) => b.length - a.length);
  const terms = new Map<string, readonly string[]>();
  let left = max;
  let isCut = false;
  for (const [at, word] of sorted.entries()) {
    const share = Math.floor(left / (sorted.length - at));
    const found = termsFor(word, share + 1);
    isCut ||= found.length > share;
    left -= Math.min(share, found.length);
    terms.set(word, quoted(found.slice(0, share)));
  }
  return { terms, isCut };
}

type Expression = LooseMatch['match'];

function expressionOf(query: LooseQuery, alternativesOf: (word: string) => readonly string[]): Expression {
  const ofPart = ({ word, isWhole }: Part): Expression => {
    if (isUnspaced(word[0])) return allOf(termsOf(word[0]).map((term) => `"${term}"*`));
    return anyOf(isWhole === true ? quoted(word) : word.flatMap(alternativesOf));
  };
  return allOf(query.map((spellings) => anyOf(spellings.map((parts) => allOf(parts.map(ofPart))))));
}

function allOf(expressions: readonly Expression[]): Expression {
  return expressions.length === 0 || expressions.includes(undefined) ? undefined : `(${expressions.join(' AND ')})`;
}

function anyOf(expressions: readonly Expression[]): Expression {
  const possible = expressions.filter((one) => one !== undefined);
  return possible.length === 0 ? undefined : `(${possible.join(' OR ')})`;
}
