/** Recognizes the currency in an amount or in a number format. */

const SYMBOLS: ReadonlyMap<string, string> = new Map([
  ['€', 'EUR'],
  ['£', 'GBP'],
  ['$', 'USD'],
  ['¥', 'JPY'],
]);
/** The regions in which a symbol means another currency. */
const REGIONAL: ReadonlyMap<string, string> = new Map([
  ['$AU', 'AUD'],
  ['$CA', 'CAD'],
  ['$MX', 'MXN'],
  ['$NZ', 'NZD'],
  ['$SG', 'SGD'],
  ['¥CN', 'CNY'],
]);
/** A symbol after a letter, as in `R$`, is that of another currency. */
const SIGN = /(?<![A-Za-z])(?:[€£$¥]|[A-Z]{3}(?![A-Za-z]))/;
const CODES: ReadonlySet<string> = new Set(Intl.supportedValuesOf('currency'));

/** The first currency symbol or three-letter unit in a text. */
export function signIn(text: string): string | undefined {
  return SIGN.exec(text)?.[0];
}

/** The ISO 4217 code of a sign. The system's region decides which dollar `$` is. */
export function currencyOf(sign: string): string | undefined {
  if (CODES.has(sign)) return sign;
  const { region = '' } = new Intl.Locale(new Intl.NumberFormat().resolvedOptions().locale);
  return REGIONAL.get(sign + region) ?? SYMBOLS.get(sign);
}

export function isSignOf(sign: string, currency: string): boolean {
  if (sign === currency || SYMBOLS.get(sign) === currency) return true;
  return [...REGIONAL].some(([regional, code]) => code === currency && regional.startsWith(sign));
}

/** The symbol that `currencyOf` reads as this currency, if there is one. */
export function symbolOf(currency: string): string | undefined {
  return [...SYMBOLS.keys()].find((symbol) => currencyOf(symbol) === currency);
}
