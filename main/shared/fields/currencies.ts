/** Recognizes the currency in an amount or in a number format. Codes and symbols are those of `Intl`. */

/** The Windows locale ids (MS-LCID) of the regions whose currency shares its symbol. `Intl` has no such ids. */
const LOCALE_IDS: Readonly<Record<string, readonly number[]>> = {
  AR: [0x2c0a],
  AU: [0xc09],
  CA: [0x1009, 0xc0c],
  CL: [0x340a],
  CN: [0x804],
  CO: [0x240a],
  DK: [0x406, 0x438, 0x46f],
  HK: [0xc04, 0x3c09],
  IS: [0x40f],
  JP: [0x411],
  MX: [0x80a],
  NO: [0x414, 0x814],
  NZ: [0x1409, 0x481],
  PK: [0x420],
  SE: [0x41d],
  SG: [0x4809, 0x1004],
  TW: [0x404],
  US: [0x409, 0x540a],
  UY: [0x380a],
};
/** The source of a pattern for text that may be a symbol, such as `₹`, `R$` or `kr.`. `isSymbol` decides. */
export const SYMBOL_SHAPE = String.raw`\p{L}{0,3}\p{Sc}|\p{L}\p{Ll}{1,2}\.?`;
const SIGNS = new RegExp(String.raw`(?<!\p{Script=Latin})(?:${SYMBOL_SHAPE}|[A-Z]{3})(?!(?<!\p{Sc})\p{L})`, 'gu');
const CODE = /^[A-Z]{3}$/;
/** The cent is not a currency. */
const CURRENCY_CHARACTER = /^(?!¢)\p{Sc}$/u;
/** A symbol such as `Ft` or `kn` may also be a unit. */
const WORD = /^[A-Za-z]+\.?$/;
const CODES: ReadonlySet<string> = new Set(Intl.supportedValuesOf('currency'));

/** Whether a text of `SYMBOL_SHAPE` stands for a currency. */
export function isSymbol(text: string): boolean {
  return CURRENCY_CHARACTER.test(text) || possibleCurrencies(text).length > 0;
}

/** The first currency symbol or three-letter unit in a text. */
export function signIn(text: string): string | undefined {
  return text.match(SIGNS)?.find((sign) => CODE.test(sign) || isSymbol(sign));
}

/**
 * The ISO 4217 code of a sign. The system's region decides which dollar `$` is. Outside its region, a word such as `kr`
 * has no code.
 */
export function currencyOf(sign: string): string | undefined {
  if (CODES.has(sign)) return sign;
  const { region = '' } = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale);
  const candidates = possibleCurrencies(sign);
  const local = currencyOfRegion(candidates, region);
  if (local !== undefined || WORD.test(sign)) return local;
  if (candidates.length === 1) return candidates[0];
  return candidates.find((currency) => symbolsOf(currency)[0] === plainSymbol(sign));
}

/**
 * The currency that a number format marks with a symbol and a locale, unless the symbol alone tells it.
 * @param locale A hexadecimal locale id, or a region.
 */
export function currencyInLocale(symbol: string, locale: string): string | undefined {
  const candidates = symbol === '' || CODES.has(symbol) ? [] : possibleCurrencies(symbol);
  if (candidates.length < 2) return WORD.test(symbol) ? candidates[0] : undefined;
  // The higher bytes select the calendar and the numerals.
  const id = Number(`0x${locale.slice(-4)}`);
  const [region = locale] = Object.entries(LOCALE_IDS).find(([, ids]) => ids.includes(id)) ?? [];
  return currencyOfRegion(candidates, region);
}

/** An ISO 4217 code begins with its region. */
function currencyOfRegion(candidates: readonly string[], region: string): string | undefined {
  return candidates.find((code) => code.slice(0, 2) === region);
}

let currenciesBySymbol: ReadonlyMap<string, readonly { readonly currency: string }[]> | undefined;

/** Every currency that a code or a symbol such as `kr` can mean, in any region. */
export function possibleCurrencies(sign: string): readonly string[] {
  if (CODES.has(sign)) return [sign];
  currenciesBySymbol ??= Map.groupBy(
    [...CODES].flatMap((currency) => symbolsOf(currency).map((symbol) => ({ currency, symbol }))),
    ({ symbol }) => symbol,
  );
  return currenciesBySymbol.get(plainSymbol(sign))?.map(({ currency }) => currency) ?? [];
}

export function isSignOf(sign: string, currency: string): boolean {
  return sign === currency || (CODES.has(currency) && symbolsOf(currency).includes(plainSymbol(sign)));
}

/** The currency's character, if `currencyOf` reads that as this currency. */
export function symbolOf(currency: string): string | undefined {
  return symbolsOf(currency).find((symbol) => CURRENCY_CHARACTER.test(symbol) && currencyOf(symbol) === currency);
}

const symbols = new Map<string, readonly string[]>();
const SPELLINGS = [
  ['en', 'symbol'],
  ['en-001', 'symbol'],
  ['en', 'narrowSymbol'],
] as const;

/** The spellings of a currency, the most usual first: `$`, `US$`. */
function symbolsOf(currency: string): readonly string[] {
  const known = symbols.get(currency);
  if (known !== undefined) return known;
  const found = SPELLINGS.flatMap(([locale, currencyDisplay]) =>
    new Intl.NumberFormat(locale, { style: 'currency', currency, currencyDisplay })
      .formatToParts(1)
      .flatMap(({ type, value }) => (type === 'currency' ? plainSymbol(value) : [])),
  );
  symbols.set(currency, [...new Set(found)]);
  return symbolsOf(currency);
}

/** Folds `￥` to `¥`, and `kr.` to `kr`. */
function plainSymbol(symbol: string): string {
  return symbol.normalize('NFKC').replace(/\.$/, '');
}

export function decimalsOf(currency: string): number {
  return new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2;
}
