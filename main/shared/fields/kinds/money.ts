/** An amount is a JSON number. Its currency belongs to the column. */
import { currencyOf, isSignOf } from '../currencies.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { CURRENCY_CODE, numberFormat, numberType, parseNumberAsJson, amountSheetFormat, NUMERIC } from './number.ts';

const DEFAULT_DECIMALS = 2;

export const declaredMoney: Declared<number> = {
  ...NUMERIC,
  icon: 'M4 6h16a2 2 0 0 1 2 2v8a2 2 0 0 1-2 2H4a2 2 0 0 1-2-2V8a2 2 0 0 1 2-2zM10 12a2 2 0 0 0 4 0a2 2 0 0 0-4 0M6 12h.01M18 12h.01',
  acceptsUnit: (unit, { currency }) =>
    currency === undefined ? currencyOf(unit) !== undefined : isSignOf(unit, currency),
  sheetFormat: ({ decimals, currency }) => amountSheetFormat(decimals, currency) ?? amountSheetFormat(DEFAULT_DECIMALS),
  type(spec) {
    const currency = CURRENCY_CODE.test(spec.currency ?? '') ? spec.currency : undefined;
    let signs: readonly string[] | undefined;
    return {
      ...numberType(spec),
      misfit: () => (currency === undefined ? t('notAmount') : t('notAmountIn', { currency })),
      format: numberFormat({
        currency,
        decimals: spec.decimals ?? (currency === undefined ? DEFAULT_DECIMALS : undefined),
      }),
      // The sign of another currency stays in the input, so `parseNumberAsJson` refuses it.
      parse(input, notation) {
        signs ??= currency === undefined ? [] : signsOf(currency);
        const sign = signs.find((one) => input.includes(one)) ?? '';
        return input.includes('%') ? undefined : parseNumberAsJson(input.replace(sign, '').trim(), notation);
      },
    };
  },
};

/** The spellings of a currency, longest first: `USD`, `US$`, `$`. */
function signsOf(currency: string): readonly string[] {
  const symbols = (['symbol', 'narrowSymbol'] as const).flatMap((currencyDisplay) =>
    new Intl.NumberFormat(undefined, { style: 'currency', currency, currencyDisplay })
      .formatToParts(1)
      .flatMap(({ type, value }) => (type === 'currency' ? [value] : [])),
  );
  return [currency, currency.toLowerCase(), ...symbols].toSorted((a, b) => b.length - a.length);
}
