/** Adds up the changes to a number in a CSV file, and writes the sum as the versions write their numbers. */
import { cellOf, decimals, sumConcurrentChanges, type Cell } from '../../../../main/shared/merge/decision.ts';
import { textIn } from '../../../../main/shared/merge/text-merge.ts';
import { CONVENTIONS, readCell, type Convention } from '../../../../main/shared/csv/cell-meaning.ts';
import type { NumberFormat } from './row-decision.ts';

interface CellSum {
  readonly sum: number;
  readonly numberFormat: NumberFormat;
}

/**
 * Returns `undefined` unless all cells are numbers without a unit, or if the sum depends on an unknown decimal mark.
 * @param known The convention of the column's decimal mark.
 */
export function sumOfCells(base: Cell, cells: readonly Cell[], known: Convention | undefined): CellSum | undefined {
  const texts = [base, ...cells].filter(({ is }) => is === 'value').map(textIn);
  const possible = CONVENTIONS.filter((one) => texts.every((text) => numberIn(text, one) !== undefined));
  const sums = (known !== undefined && possible.includes(known) ? [known] : possible).map((convention) => {
    const numberFormat = formatOf(texts, convention);
    const sum = sumConcurrentChanges(numberFormat.read(base), cells.map(numberFormat.read));
    return sum === undefined ? undefined : { sum, numberFormat };
  });
  return new Set(sums.map((one) => one?.numberFormat.write(one.sum))).size === 1 ? sums[0] : undefined;
}

function numberIn(text: string, convention: Convention): number | undefined {
  const { kind, meanings } = readCell(text);
  const number = Number(meanings[convention]);
  return kind === 'number' && Number.isFinite(number) ? number : undefined;
}

/** @param texts The base's first. A number gets its padding, the decimals that all have, and the grouping of any. */
function formatOf(texts: readonly string[], convention: Convention): NumberFormat {
  const mark = convention === 0 ? '.' : ',';
  const parts = texts.map((text) => text.split(mark));
  const places = Math.min(...parts.map(([, fraction = '']) => fraction.replaceAll(/\D/g, '').length));
  const [grouping = ''] = parts.flatMap(([whole = '']) => /(?<=\d)\D(?=\d)/.exec(whole) ?? []);
  const [base = ''] = texts;
  return {
    read: (cell) => (cell.is === 'value' ? cellOf(numberIn(textIn(cell), convention)) : cell),
    write(value) {
      const [whole = '', ...fraction] = value.toFixed(Math.max(places, decimals(value))).split('.');
      return base.replace(base.trim(), [whole.replaceAll(/\B(?=(?:\d{3})+$)/g, grouping), ...fraction].join(mark));
    },
  };
}
