/** A formula stores nothing. Callers pass its result, whose kind follows from the value. */
import { FormulaError } from '../../formula/formula-error.ts';
import { CalendarDate } from '../cell.ts';
import type { Declared } from '../kind.ts';
import { t } from '../messages.ts';
import { dateKind } from './date.ts';
import { numberFormat, amountSheetFormat } from './number.ts';

type Result = number | string | boolean | FormulaError;

export const declaredFormula: Declared<Result> = {
  icon: 'M18 7V5a1 1 0 0 0-1-1H6.5a.5.5 0 0 0-.4.8l4.5 6a2 2 0 0 1 0 2.4l-4.5 6a.5.5 0 0 0 .4.8H17a1 1 0 0 0 1-1v-2',
  base: undefined,
  traits: ['computed'],
  width: { minPx: 124 },
  combination: 'none',
  sheetFormat: ({ decimals, currency }) => amountSheetFormat(decimals, currency),
  type(spec) {
    const formatNumber = numberFormat(spec);
    const format = (result: Result): string => {
      if (typeof result === 'number') return formatNumber(result);
      if (typeof result === 'boolean') return t(result ? 'yes' : 'no');
      if (typeof result === 'object') return result.short;
      return dateKind.recognizes(result) ? dateKind.format(result) : result;
    };
    return {
      fits: (value): value is Result => typeof value !== 'object' || value instanceof FormulaError,
      misfit: () => t('valueInvalid'),
      format,
      parse: () => undefined,
      toInput(result, { decimalMark }) {
        if (typeof result === 'number') return String(result).replace('.', decimalMark);
        return typeof result === 'string' ? result : format(result);
      },
      sortKey(result) {
        if (typeof result === 'string') return dateKind.recognizes(result) ? result.replace(' ', 'T') : result;
        return typeof result === 'object' ? result.short : Number(result);
      },
      toCell(result) {
        if (typeof result === 'object') return result.short;
        return typeof result === 'string' && dateKind.recognizes(result) ? new CalendarDate(result) : result;
      },
      filter: spec.decimals === undefined && spec.currency === undefined ? 'values' : 'numbers',
      control: 'none',
    };
  },
};
