/**
 * Compares the currencies and units of number formats.
 *
 *     same         € and EUR     $ and CAD          kg and kg.
 *     doubtful     Fr. and CHF   ¥ of China and JPY   day and days
 *     different    ¥ and EUR     kg and EUR         kg and g
 */
import type { UnitFormat } from '../sheet.ts';
import { possibleCurrencies } from './currencies.ts';

export interface Unit {
  readonly name: string;
  /** The currencies that the name can mean. */
  readonly candidates: readonly string[];
  /** Set if the workbook or the declaration says which one it means. */
  readonly currency: string | undefined;
}

export type UnitMatch = 'same' | 'doubtful' | 'different';

/** Any other word may be a local name of a currency, or a remark such as "net". */
const MEASURE = /^(?:[mk]?g|t|lbs?|oz|[mck]?m[23]?|mi|[mc]?l|min|h|hrs?|k?Wh?|pcs|Stk|Stück)$/i;
/** Shorter names are symbols, and `m` is no abbreviation of `mm`. */
const WORD_CHARS_MIN = 3;

export function unitOf({ before, after, currency }: UnitFormat): Unit {
  const words = `${before} ${after}`.normalize('NFKC').match(/[\p{L}\p{Sc}\d]+/gu) ?? [];
  // In `$5 CAD`, the code is more exact than the symbol.
  const [candidates = []] = words
    .map(possibleCurrencies)
    .filter(({ length }) => length > 0)
    .sort((a, b) => a.length - b.length);
  return {
    name: words.join(' '),
    candidates: currency === undefined ? candidates : [...candidates, currency],
    currency,
  };
}

export function unitOfCurrency(currency: string): Unit {
  return { name: currency, candidates: [currency], currency };
}

export function compareUnits(one: Unit, other: Unit): UnitMatch {
  if (one.name === other.name || one.candidates.some((code) => other.candidates.includes(code)))
    return (one.currency ?? other.currency) === (other.currency ?? one.currency) ? 'same' : 'doubtful';
  const [word, otherWord] = [one, other].filter(({ candidates }) => candidates.length === 0);
  if (word === undefined) return 'different';
  if (mayAbbreviate(one.name, other.name) || mayAbbreviate(other.name, one.name)) return 'doubtful';
  return otherWord !== undefined || MEASURE.test(word.name) ? 'different' : 'doubtful';
}

/** Whether `long` has the initial of `short`, and its other letters in order. */
function mayAbbreviate(short: string, long: string): boolean {
  const [letters, word] = [short.toLowerCase(), long.toLowerCase()];
  if (word.length < WORD_CHARS_MIN || letters[0] !== word[0]) return letters === word;
  return Array.from(word).reduce((found, letter) => found + Number(letters[found] === letter), 0) === letters.length;
}
