/** An amount is a JSON number. Its currency belongs to the column. */
import { isSignOf, possibleCurrencies, signIn } from '../currencies.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { CURRENCY_CODE, numberFormat, numberType, parseNumberAsJson, amountSheetFormat, NUMERIC } from './number.ts';

const DEFAULT_DECIMALS = 2;

export const declaredMoney: Declared<number> = {
  ...NUMERIC,
  icon: 'M4 6h16a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2zM10 12a2 2 0 0 0 4 0a2 2 0 0 0-4 0M6 12h.01M18 12h.01',
  acceptsUnit: (unit, { currency }) =>
    currency === undefined ? possibleCurrencies(unit).length > 0 : isSignOf(unit, currency),
  sheetFormat: ({ decimals, currency }) => amountSheetFormat(decimals, currency) ?? amountSheetFormat(DEFAULT_DECIMALS),
  type(spec) {
    const currency = CURRENCY_CODE.test(spec.currency ?? '') ? spec.currency : undefined;
    return {
      ...numberType(spec),
      misfit: () => (currency === undefined ? t('notAmount') : t('notAmountIn', { currency })),
      format: numberFormat({
        currency,
        decimals: spec.decimals ?? (currency === undefined ? DEFAULT_DECIMALS : undefined),
      }),
      // The sign of another currency stays in the input, so `parseNumberAsJson` refuses it.
      parse(input, notation) {
        const sign = currency === undefined ? '' : ownSignIn(input, currency);
        return input.includes('%') ? undefined : parseNumberAsJson(input.replace(sign, '').trim(), notation);
      },
    };
  },
};

/** The currency's code or symbol in a text, or `''`. It may be spelled as the system's locale shows it. */
function ownSignIn(text: string, currency: string): string {
  const sign = signIn(text) ?? '';
  // `kr.` comes before `kr`, and `$US` before `$`.
  const signs = [...localSignsOf(currency), ...(isSignOf(sign, currency) ? [sign] : [])];
  return signs.toSorted((a, b) => b.length - a.length).find((one) => text.includes(one)) ?? '';
}

const localSigns = new Map<string, readonly string[]>();

function localSignsOf(currency: string): readonly string[] {
  const signs = localSigns.get(currency) ?? [
    currency.toLowerCase(),
    ...(['symbol', 'narrowSymbol'] as const).flatMap((currencyDisplay) =>
      new Intl.NumberFormat(undefined, { style: 'currency', currency, currencyDisplay })
        .formatToParts(1)
        .flatMap(({ type, value }) => (type === 'currency' ? [value] : [])),
    ),
  ];
  localSigns.set(currency, signs);
  return signs;
}
