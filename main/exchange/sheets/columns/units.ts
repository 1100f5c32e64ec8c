/**
 * Compares the currencies and units of number formats.
 *
 *     same         € and EUR     $ and CAD          kg and kg.
 *     doubtful     Fr. and CHF   ¥ of China and JPY   pcs and Stk
 *     different    ¥ and EUR     kg and EUR         kg and g
 */
import type { ColumnSpec } from '../../../contract/index.ts';
import { declaredKind } from '../../../shared/fields/column-types.ts';
import { possibleCurrencies } from '../../../shared/fields/currencies.ts';
import type { SignedText, UnitFormat } from '../sheet.ts';

export interface Unit {
  readonly name: string;
  /** The currencies that the name can mean. */
  readonly candidates: readonly string[];
  /** Set if the workbook or the declaration says which one it means. */
  readonly currency: string | undefined;
}

export type UnitMatch = 'same' | 'doubtful' | 'different';

/** Any other word may be a translation, a local name of a currency, or a remark such as "net". */
const MEASURE =
  /^(?:[μmk]?g|t|lbs?|oz|[μmck]?m[23]?|ft|yd|mi|[μmcdh]?l|gal|m?s|min|h|hrs?|days?|k?Wh?|pcs|Stk|Stück)$/i;
/** The names in `MEASURE` that can mean the same. */
const SYNONYMS = [/^lbs?$/i, /^(?:h|hrs?)$/i, /^days?$/i, /^(?:pcs|Stk|Stück)$/i, /^(?:m|min)$/i, /^mi?$/i];
/** The symbols for thousands, millions and billions. */
const MAGNITUDES = [/^(?:[kKMT]|Tsd\.?)$/, /^m(?:m|n|io\.?)?$/i, /^(?:bn?|G|Mrd\.?)$/i];
/** Spaces, separators, brackets, mathematical signs, arrows and triangles belong to a number's notation. */
const WORD_OR_SIGN = /[\p{L}\p{Sc}\d]+|[^\p{Z}\p{C}\p{M}\p{Pd}\p{Ps}\p{Pe}\p{Sm}.,:/*#_←-⇿■-◿]/gu;

/** Whether the word only names the scale of its format: in `$5K` and `2M`, it means neither kyats nor metres. */
export function isMagnitude(word: string, thousands: number): boolean {
  return MAGNITUDES[thousands - 1]?.test(word) === true;
}

export function unitOf({ before, after, currency, thousands = 0 }: UnitFormat): Unit {
  const all = `${before} ${after}`.normalize('NFKC').match(/[\p{L}\p{Sc}\d]+/gu) ?? [];
  return unitOfWords(
    all.filter((word) => !isMagnitude(word, thousands)),
    currency,
  );
}

/** The words and single signs in a text. */
export function wordsIn(text: string): readonly string[] {
  return text.normalize('NFKC').match(WORD_OR_SIGN) ?? [];
}

/** Returns `undefined` unless the displayed text of a number has a sign or unit. */
export function signedText(text: string, number: number): SignedText | undefined {
  const around = text.replace(/\p{Nd}(?:.*\p{Nd})?/su, ' ');
  // `0.5K` has a scale, but `500 g` is too small for giga.
  const isScale = (word: string): boolean =>
    [1, 2, 3].some((thousands) => isMagnitude(word, thousands) && Math.abs(number) * 100 >= 1000 ** thousands);
  const words = around === text ? [] : wordsIn(around).filter((word) => !isScale(word));
  return words.length === 0 ? undefined : { text: text.trim(), words };
}

export function nameOfUnit({ currency, name }: Unit): string {
  return currency ?? name;
}

export function unitOfWords(words: readonly string[], currency?: string): Unit {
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

/** The column's currency or the percent sign, if its kind accepts that unit. Both are compared as currencies. */
export function unitOfColumn(spec: ColumnSpec): Unit | undefined {
  const { acceptsUnit } = declaredKind(spec.kind);
  const name = [spec.currency, '%'].find((unit) => unit !== undefined && acceptsUnit?.(unit, spec) === true);
  return name === undefined ? undefined : { name, candidates: [name], currency: name };
}

export function compareUnits(one: Unit, other: Unit): UnitMatch {
  if (one.name === other.name || one.candidates.some((code) => other.candidates.includes(code)))
    return (one.currency ?? other.currency) === (other.currency ?? one.currency) ? 'same' : 'doubtful';
  const mayBeSame =
    one.name.toLowerCase() === other.name.toLowerCase() ||
    SYNONYMS.some((names) => names.test(one.name) && names.test(other.name));
  return isKnown(one) && isKnown(other) && !mayBeSame ? 'different' : 'doubtful';
}

function isKnown({ name, candidates }: Unit): boolean {
  return candidates.length > 0 || MEASURE.test(name);
}
