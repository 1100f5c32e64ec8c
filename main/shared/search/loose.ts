/**
 * The rules of loose search: a query word also matches inside a word, in another spelling, or with one slip. The index,
 * its snippets and the window's tables share these rules.
 */
import {
  foldingsOf,
  isUnspaced,
  truncateSearchWord,
  termsOf,
  withoutUnspaced,
  splitQueryWords,
  type QueryWord,
} from './words.ts';

/** Starts a term that joins several words. It is a private-use character, so an exact query cannot match the term. */
export const JOINED = '\u{e001}';
/** Shorter query words match only at the start of a word. */
export const INSIDE_CHARS_MIN = 3;
/** A slip needs this many letters in the query word or in the term. */
const SLIP_CHARS_MIN = 5;
/** A shorter code, such as `b12`, would fall into parts that most texts contain. */
const SPLIT_CHARS_MIN = 4;

const LETTER = String.raw`[\p{L}\p{N}\p{Mn}\p{Mc}]`;
/** Hyphens, underscores and apostrophes join any words, other punctuation needs a digit beside it, and a space two. */
const JOINT = String.raw`[-\u2010-\u2013\u2212_'’]|(?<=\d)[.,/]|[.,/](?=\d)|(?<=\d)[ \u00a0\u202f](?=\d)`;
/** Words with joints between them, such as `e-mail`, `6204-2RS` or `1,250,000`, or a single word. */
const RUN = new RegExp(`${LETTER}+(?:(?:${JOINT})${LETTER}+)*`, 'gu');
const WORD = new RegExp(`${LETTER}+`, 'gu');
/** Matches only runs of several words. */
const JOINED_RUN = new RegExp(`(?<!${LETTER})${LETTER}+(?:(?:${JOINT})${LETTER}+)+`, 'gu');
/** A quick test that spares most lines `JOINED_RUN`. */
const MAY_JOIN = /[-\u2010-\u2013\u2212_'’\d]/;
/** `12.50` is not a spelling of `1250`. */
const DECIMAL = /^\d+[.,]\d{1,2}$/;

export interface Part {
  readonly word: QueryWord;
  /** The part is derived from the query, and matches only an equal term. */
  readonly isWhole?: true;
}

/** One run of the query in each of its spellings. A spelling matches if all of its parts do. */
export type Spellings = readonly (readonly Part[])[];

/** Every run must match in one of its spellings. */
export type LooseQuery = readonly Spellings[];

export function looseQueryOf(text: string): LooseQuery {
  const runs = new Set(
    text
      .normalize('NFKC')
      .replace(/[\u00ad\u2060\ufeff]|\u200d/g, '')
      .match(RUN),
  );
  return [...runs].map(spellingsOf).filter(([typed]) => typed?.length !== 0);
}

function spellingsOf(run: string): Spellings {
  const words = splitQueryWords(run);
  const typed = words.map((word) => ({ word }));
  const [joined, ...rest] = splitQueryWords((run.match(WORD) ?? []).join(''));
  if (joined === undefined || rest.length > 0 || isUnspaced(joined[0]) || DECIMAL.test(run)) return [typed];
  const spellings: (readonly Part[])[] = words.length > 1 ? [[{ word: joined }], typed] : [typed];
  const [letters] = joined;
  const pieces = letters.match(/\d+|\D+/g) ?? [];
  if (words.length === 1 && pieces.length > 1 && letters.length >= SPLIT_CHARS_MIN)
    spellings.push(pieces.map((piece) => ({ word: [piece], isWhole: true })));
  const unpadded = /^0+([1-9]\d{2,})$/.exec(letters)?.[1];
  if (unpadded !== undefined) spellings.push([{ word: [unpadded], isWhole: true }]);
  return spellings;
}

/** Maps each joined term of a text, such as `JOINED` and `email`, to its folded source, such as `e-mail`. */
export function joinedTermsOf(text: string): ReadonlyMap<string, string> {
  const terms = new Map<string, string>();
  for (const letters of foldingsOf(text)) {
    const lines = letters.split('\n').filter((line) => MAY_JOIN.test(line));
    for (const run of withoutUnspaced(lines.join('\n')).match(JOINED_RUN) ?? [])
      if (!DECIMAL.test(run)) terms.set(JOINED + truncateSearchWord((run.match(WORD) ?? []).join('')), run);
  }
  return terms;
}

export function unmarked(term: string): string {
  return term.startsWith(JOINED) ? term.slice(JOINED.length) : term;
}

/** Digits never slip, because a number with another digit names another thing. */
export function maySlip(word: string): boolean {
  return word.length >= SLIP_CHARS_MIN - 1 && !/\p{N}/u.test(word) && !isUnspaced(word);
}

/** Whether one insertion, deletion, substitution or swap of neighbours turns one word into the other. */
export function isSlip(one: string, other: string): boolean {
  const [short, long] = one.length <= other.length ? [one, other] : [other, one];
  if (long.length - short.length > 1 || long.length < SLIP_CHARS_MIN || short === long) return false;
  let at = 0;
  while (short[at] === long[at]) at += 1;
  const isOneEdit =
    short.length < long.length
      ? short.slice(at) === long.slice(at + 1)
      : short.slice(at + 1) === long.slice(at + 1) ||
        (short[at] === long[at + 1] && short[at + 1] === long[at] && short.slice(at + 2) === long.slice(at + 2));
  return isOneEdit && maySlip(short) && maySlip(long);
}

/** The tests of a query word against a term, closest first. */
const MATCHES: readonly ((word: string, term: string) => boolean)[] = [
  (word, term) => term === word,
  (word, term) => unmarked(term).startsWith(word),
  (word, term) => word.length >= INSIDE_CHARS_MIN && term.includes(word),
  (word, term) => isSlip(word, unmarked(term)),
];

/** Returns the folded words of the text that match the query, loosest first; `undefined` unless all runs match. */
export function looseMatchesIn(text: string, query: LooseQuery): readonly string[] | undefined {
  const joined = joinedTermsOf(text);
  const terms = [...new Set(termsOf(text)), ...joined.keys()];
  const matchOf = ({ word, isWhole }: Part): Match | undefined => {
    if (isUnspaced(word[0]))
      return foldingsOf(text)[0].includes(word[0]) ? { letters: word[0], distance: 0 } : undefined;
    for (const [distance, matches] of MATCHES.slice(0, isWhole ? 1 : undefined).entries()) {
      const term = terms.find((one) => word.some((spelling) => matches(spelling, one)));
      if (term !== undefined) return { letters: joined.get(term) ?? term, distance };
    }
    return undefined;
  };
  const found: Match[] = [];
  for (const spellings of query) {
    const matches = spellings.map((parts) => parts.map(matchOf)).find((all) => all.every((one) => one !== undefined));
    if (matches === undefined) return undefined;
    found.push(...matches);
  }
  return [...new Set(found.sort((a, b) => b.distance - a.distance).map(({ letters }) => letters))];
}

/** Returns a test for many texts. It rejects most of them without tokenizing. */
export function looseMatcherOf(query: LooseQuery): (text: string) => boolean {
  const patterns = query.map((spellings) => spellings.map((parts) => parts.map(({ word }) => patternOf(word))));
  return (text) => {
    const letters = foldingsOf(text).join('\n');
    const mayMatch = patterns.every((spellings) => spellings.some((parts) => parts.every((one) => one.test(letters))));
    return mayMatch && looseMatchesIn(text, query) !== undefined;
  };
}

/** Matches the word, or the half that a slip leaves intact, with any joints between its letters. */
function patternOf(word: QueryWord): RegExp {
  const pieces = word.flatMap((one) => {
    const letters = Array.from(one);
    return maySlip(one) ? halvesOf(letters, letters.length) : [letters];
  });
  return new RegExp(pieces.map((letters) => letters.join(String.raw`[^\p{L}\d]?`)).join('|'), 'u');
}

/** The beginning and the end that a word of that length has. One slip cannot change both, not even a swap. */
export function halvesOf(letters: readonly string[], length: number): readonly (readonly string[])[] {
  const half = Math.max(2, Math.floor((length - 1) / 2));
  return [letters.slice(0, half), letters.slice(-half)];
}

interface Match {
  readonly letters: string;
  /** The position in `MATCHES`. */
  readonly distance: number;
}

/** Returns a result of `looseMatchesIn` as the line spells it, or `undefined` if the line lacks it. */
export function spellingInLine(line: string, letters: string): string | undefined {
  if (isUnspaced(letters)) return line.includes(letters) ? letters : undefined;
  const written = [...(line.match(WORD) ?? []), ...(line.match(JOINED_RUN) ?? [])];
  return (
    written.find((one) => foldingsOf(one).includes(letters)) ??
    written.find((one) => foldingsOf(one).some((folded) => folded.includes(letters)))
  );
}
