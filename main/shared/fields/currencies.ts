/** Recognizes the currency in an amount or in a number format. */
import { groupBy } from '../group-by.ts';

/** The currencies whose columns accept a symbol. The first is the symbol's default meaning. */
const SYMBOLS: ReadonlyMap<string, readonly string[]> = new Map([
  ['€', ['EUR']],
  ['£', ['GBP']],
  ['$', ['USD', 'AUD', 'CAD', 'HKD', 'MXN', 'NZD', 'SGD']],
  ['¥', ['JPY', 'CNY']],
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
/** The currencies that share a symbol, with the Windows locale ids of their regions (MS-LCID). */
const LOCALE_IDS: ReadonlyMap<string, Readonly<Record<string, readonly number[]>>> = new Map([
  ['¥', { JPY: [0x411], CNY: [0x804] }],
  [
    '$',
    {
      USD: [0x409, 0x540a],
      AUD: [0xc09],
      CAD: [0x1009, 0xc0c],
      NZD: [0x1409, 0x481],
      SGD: [0x4809, 0x1004],
      HKD: [0xc04, 0x3c09],
      TWD: [0x404],
      MXN: [0x80a],
      ARS: [0x2c0a],
      CLP: [0x340a],
      COP: [0x240a],
      UYU: [0x380a],
    },
  ],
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
  return REGIONAL.get(sign + region) ?? SYMBOLS.get(sign)?.[0];
}

/** @param locale A hexadecimal locale id, or a region. An ISO 4217 code begins with its region. */
export function currencyInLocale(symbol: string, locale: string): string | undefined {
  // The higher bytes select the calendar and the numerals.
  const id = Number(`0x${locale.slice(-4)}`);
  return Object.entries(LOCALE_IDS.get(symbol.normalize('NFKC')) ?? {}).find(
    ([code, ids]) => ids.includes(id) || code.slice(0, 2) === locale,
  )?.[0];
}

let currenciesBySymbol: ReadonlyMap<string, readonly { readonly currency: string }[]> | undefined;

/** Every currency that a code or a symbol such as `kr` can mean, in any region. */
export function possibleCurrencies(sign: string): readonly string[] {
  if (CODES.has(sign)) return [sign];
  currenciesBySymbol ??= groupBy(
    [...CODES].flatMap((currency) =>
      (['symbol', 'narrowSymbol'] as const).map((currencyDisplay) => {
        const parts = new Intl.NumberFormat('en-001', { style: 'currency', currency, currencyDisplay }).formatToParts(
          1,
        );
        return { currency, symbol: parts.find(({ type }) => type === 'currency')?.value ?? currency };
      }),
    ),
    ({ symbol }) => symbol,
  );
  return currenciesBySymbol.get(sign)?.map(({ currency }) => currency) ?? [];
}

export function isSignOf(sign: string, currency: string): boolean {
  return sign === currency || SYMBOLS.get(sign)?.includes(currency) === true;
}

/** The symbol that `currencyOf` reads as this currency, if there is one. */
export function symbolOf(currency: string): string | undefined {
  return [...SYMBOLS.keys()].find((symbol) => currencyOf(symbol) === currency);
}

export function decimalsOf(currency: string): number {
  return new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions().maximumFractionDigits ?? 2;
}
