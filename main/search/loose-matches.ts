/** Translates a loose query into FTS5 expressions over indexed terms. */
import { JOINED, type LooseQuery, type Part } from '../shared/search/loose.ts';
import { isUnspaced, termsOf } from '../shared/search/words.ts';
import type { Vocabulary } from './vocabulary.ts';

/** The most terms that one query expands into. FTS5 reads a page of each segment for each of them. */
const INSIDE_TERMS_MAX = 256;
const SLIP_TERMS_MAX = 64;

interface LooseMatch {
  readonly match: string;
  /** More terms match than the expression names. */
  readonly isCut: boolean;
}

interface Expansion {
  readonly terms: ReadonlyMap<string, readonly string[]>;
  readonly isCut: boolean;
}

/**
 * Yields the expression for other spellings and the insides of words, and then the one that also allows slips. Each is
 * built on demand, and may omit keys that the exact query or the previous expression matches.
 */
export function* looseMatchesOf(query: LooseQuery, vocabulary: Vocabulary): Generator<LooseMatch> {
  const parts = query.flat(2);
  const words = parts.flatMap(({ word, isWhole }) => (isWhole === true || isUnspaced(word[0]) ? [] : word));
  const inside = expand(words, INSIDE_TERMS_MAX, (word, limit) => vocabulary.containing(word, limit));
  const close = (word: string): readonly string[] => [
    // The exact query has already read the beginnings of a single word.
    ...(parts.length === 1 ? [] : [`"${word}"*`]),
    `"${JOINED}${word}"*`,
    ...(inside.terms.get(word) ?? []),
  ];
  yield { match: expressionOf(query, close), isCut: inside.isCut };

  const slips = expand(words, SLIP_TERMS_MAX, (word, limit) => vocabulary.slipsOf(word, limit));
  if ([...slips.terms.values()].every((terms) => terms.length === 0) && !slips.isCut) return;
  const far = (word: string): readonly string[] => [
    ...(parts.length === 1 && slips.terms.get(word)?.length !== 0 ? [] : close(word)),
    ...(slips.terms.get(word) ?? []),
  ];
  yield { match: expressionOf(query, far), isCut: slips.isCut };
}

/** Shares `max` terms among the words. Long words go first, because they leave most of their share to the others. */
function expand(
  words: readonly string[],
  max: number,
  termsFor: (word: string, limit: number) => readonly string[],
): Expansion {
  const sorted = [...new Set(words)].sort((a, b) => b.length - a.length);
  const terms = new Map<string, readonly string[]>();
  let [left, isCut] = [max, false];
  for (const [at, word] of sorted.entries()) {
    const share = Math.floor(left / (sorted.length - at));
    const found = termsFor(word, share + 1);
    isCut ||= found.length > share;
    left -= Math.min(share, found.length);
    // Terms contain only letters, digits and `JOINED`, so they need no escaping.
    terms.set(
      word,
      found.slice(0, share).map((term) => `"${term}"`),
    );
  }
  return { terms, isCut };
}

function expressionOf(query: LooseQuery, alternativesOf: (word: string) => readonly string[]): string {
  const ofPart = ({ word, isWhole }: Part): string => {
    if (isUnspaced(word[0])) return allOf(termsOf(word[0]).map((term) => `"${term}"*`));
    return anyOf(isWhole === true ? word.map((one) => `"${one}"`) : word.flatMap(alternativesOf));
  };
  return allOf(query.map((spellings) => anyOf(spellings.map((parts) => allOf(parts.map(ofPart))))));
}

function allOf(expressions: readonly string[]): string {
  return `(${expressions.join(' AND ')})`;
}

function anyOf(expressions: readonly string[]): string {
  return `(${expressions.join(' OR ')})`;
}
