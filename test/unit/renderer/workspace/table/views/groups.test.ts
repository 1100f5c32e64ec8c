/** The lines of a grouped grid, and the sums in their headings. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { columnTypeOf } from '../../../../../../main/shared/fields/column-types.ts';
import { FormulaError } from '../../../../../../main/shared/formula/formula-error.ts';
import { sumNumericCells, undeclaredColumn } from '../../../../../../main/shared/table/columns.ts';
import { toTableRow, type TableRow } from '../../../../../../main/shared/table/rows.ts';
import {
  isGroup,
  lineOfRow,
  buildGridLines,
  rowOfLine,
} from '../../../../../../renderer/workspace/table/views/groups/grid-lines.ts';
import { exactSum, printedSummaryText } from '../../../../../../renderer/workspace/table/views/groups/sums.ts';

const rowsOf = (values: readonly unknown[]): readonly TableRow[] =>
  values.flatMap((n, at) => toTableRow({ key: `r${at}`, text: JSON.stringify({ n }), context: '', siblings: 1 }) ?? []);

test('each row has one line, below the heading of its group', async () => {
  await fc.assert(
    fc.property(fc.array(fc.integer({ min: 1, max: 4 })), (counts) => {
      let end = 0;
      const groups = counts.map((count) => ({ label: '', from: (end += count) - count, count }));
      const rows = rowsOf(Array.from({ length: end }));
      const lines = buildGridLines(rows, groups);
      assert.deepEqual(lines.filter(isGroup), groups);
      for (const [index, row] of rows.entries()) {
        assert.equal(lines[lineOfRow(groups, index)], row);
        assert.equal(rowOfLine(groups, lines.indexOf(row)), index);
      }
    }),
  );
});

test('sums are exact in decimals', async () => {
  assert.equal(exactSum([0.1, 0.2]), 0.3);
  assert.equal(exactSum([1e21, 0.000_000_1, -1e21, 0.1]), 0.100_000_1);
  await fc.assert(
    fc.property(fc.array(fc.integer()), fc.integer({ min: 0, max: 9 }), (units, decimals) => {
      const scaled = (whole: number): number => Number(`${whole}e-${decimals}`);
      assert.equal(exactSum(units.map(scaled)), scaled(units.reduce((sum, one) => sum + one, 0)));
    }),
  );
});

test('a sum has the format of its column, and skips values that are no numbers', () => {
  const plain = undeclaredColumn({ name: 'n', isNumeric: true, widthPx: 100 });
  const type = columnTypeOf({ field: 'n', label: 'n', kind: 'money', currency: 'EUR' });
  assert.equal(printedSummaryText({ ...plain, type }, rowsOf([1.1, 2.2, null])), type.format(3.3));
  assert.equal(printedSummaryText(plain, rowsOf([1, 'ask', 2])), 'Sum: 3, excluding 1 non-numeric value');
  assert.equal(printedSummaryText(plain, rowsOf(['ask'])), '');
  assert.equal(printedSummaryText({ ...plain, isNumeric: false }, rowsOf([1])), '');
});

test('cells with a failed formula have no sum', () => {
  const error = new FormulaError('deleted-record', () => 'The record was deleted.');
  const valueOf = ({ values }: TableRow): unknown => values['n'] ?? error;
  const column = { ...undeclaredColumn({ name: 'n', isNumeric: true, widthPx: 100 }), valueOf };
  assert.equal(printedSummaryText(column, rowsOf([0, null, null])), '#REF!');
  assert.equal(sumNumericCells(rowsOf([0, null]), [column]), null);
});

test('each column chooses its summary', () => {
  const plain = undeclaredColumn({ name: 'n', isNumeric: true, widthPx: 100 });
  const texts = (['none', 'sum', 'average', 'min', 'max', 'filled', 'empty'] as const).map((summary) =>
    printedSummaryText(
      { ...plain, spec: { field: 'n', label: 'n', kind: 'number', summary } },
      rowsOf([0, 4, 6, null]),
    ),
  );
  assert.deepEqual(texts, ['', '10', 'Average: 3.33', 'Lowest: 0', 'Highest: 6', 'Filled: 3', 'Empty: 1']);
});
