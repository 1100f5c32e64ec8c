import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { newTable } from '../../../../../main/shared/markdown-table.ts';
import { cellAt, parseMarkdownTable, type Table } from '../../../../../renderer/content/text/table-text.ts';
import {
  addColumn,
  addRow,
  removeColumn,
  removeRow,
  setCell,
  withCells,
} from '../../../../../renderer/content/text/table-splices.ts';
import { apply, changesFromSplices, type Splice } from '../../../../../main/shared/merge/changes.ts';

const PLAIN = '| Item | Count |\n| --- | ---: |\n| Lamp | 12 |\n| Cable |  |';
const EVEN = '| Item  | Count |\n|-------|------:|\n| Lamp  |    12 |';

const tableOf = (text: string): Table => parseMarkdownTable(text) ?? assert.fail(`no table: ${text}`);
const after = (text: string, edit: (table: Table) => readonly Splice[]): string =>
  apply(text, changesFromSplices(text, edit(tableOf(text))));
const cells = (text: string): readonly (readonly string[])[] => {
  const table = tableOf(text);
  return table.rows.map((_, row) => table.aligns.map((__, column) => cellAt(table, row, column)));
};

test('a cell is edited in place, bars stay aligned', () => {
  assert.equal(
    after(PLAIN, (table) => setCell(table, 1, 0, 'Lamps')),
    PLAIN.replace('Lamp', 'Lamps'),
  );
  assert.equal(
    after(PLAIN, (table) => setCell(table, 2, 1, '3')),
    PLAIN.replace('Cable |  |', 'Cable | 3 |'),
  );
  assert.equal(
    after(EVEN, (table) => setCell(table, 1, 0, 'Lamps')),
    EVEN.replace('Lamp ', 'Lamps'),
  );
  assert.equal(
    after(EVEN, (table) => setCell(table, 1, 0, 'L')),
    EVEN.replace('Lamp', 'L   '),
  );
  assert.equal(
    after('a | b\n-|-\nc', (table) => setCell(table, 1, 1, 'd')),
    'a | b\n-|-\nc | d |',
  );
});

test('rows and columns change, the rest stays', () => {
  assert.deepEqual(cells(after(PLAIN, (table) => addRow(table, 1))), [
    ['Item', 'Count'],
    ['Lamp', '12'],
    ['', ''],
    ['Cable', ''],
  ]);
  assert.deepEqual(cells(after(PLAIN, (table) => addRow(table, 0)))[1], ['', '']);
  assert.equal(
    after(PLAIN, (table) => addColumn(table, 0)),
    '| Item |  | Count |\n| --- | --- | ---: |\n| Lamp |  | 12 |\n| Cable |  |  |',
  );
  assert.equal(
    after('a|b\n-|-\nc|d', (table) => addColumn(table, 1)),
    'a|b |  |\n-|- | --- |\nc|d |  |',
  );
  assert.equal(
    after(
      after(PLAIN, (table) => addColumn(table, 0)),
      (table) => removeColumn(table, 1),
    ),
    PLAIN,
  );
  assert.equal(
    after('a|b\n-|-\nc|d', (table) => removeColumn(table, 1)),
    '| a |\n| - |\n| c |',
  );
  assert.equal(
    after('a|b\n-|-\nc\nd|e', (table) => removeColumn(table, 0)),
    '| b |\n| - |\n|  |\n| e |',
  );
  assert.equal(
    after('a |  | b\n- | - | -\nc', (table) => removeColumn(table, 2)),
    '| a |  |\n| - | - |\nc',
  );
  assert.equal(
    after(PLAIN, (table) => removeRow(table, 1)),
    PLAIN.replace('| Lamp | 12 |\n', ''),
  );
});

test('text that a table cannot show is not parsed as a table', () => {
  for (const text of ['| a | b |\n| --- |', '| a |\n| --- |\n| b | lost |', 'a', '| a |\n| b |'])
    assert.equal(parseMarkdownTable(text), null, text);
});

test('typed text in a cell is read back', async () => {
  const typed = fc.string({ unit: fc.constantFrom('a', '|', '\\', ' ', '`', '-', ':', 'ü'), maxLength: 8 });
  const text = fc.constantFrom(PLAIN, EVEN, 'a|b\n-|-\nc|d\ne');
  await fc.assert(
    fc.property(text, fc.nat(2), fc.nat(1), typed, (before, row, column, words) => {
      const at = row % tableOf(before).rows.length;
      const expected = cells(before).map((line, y) =>
        line.map((cell, x) => (y === at && x === column ? words.trim() : cell)),
      );
      assert.deepEqual(cells(after(before, (table) => setCell(table, at, column, words))), expected);
    }),
    { numRuns: 300 },
  );
});

test('a new table has all its cells', () => {
  assert.deepEqual(cells(newTable([['a', 'b|c'], ['d'], ['two\nlines', '']])), [
    ['a', 'b|c'],
    ['d', ''],
    ['two\nlines', ''],
  ]);
});

test('pasted cells make the rows and columns that they need', () => {
  assert.deepEqual(
    cells(
      withCells(tableOf(PLAIN), 2, 1, [
        ['1', '2'],
        ['3', '4|5'],
      ]),
    ),
    [
      ['Item', 'Count', ''],
      ['Lamp', '12', ''],
      ['Cable', '1', '2'],
      ['', '3', '4|5'],
    ],
  );
});

test('a pasted row of any length comes in whole', () => {
  const row = Array.from({ length: 260 }, (_, at) => `c${at}`);
  assert.deepEqual(cells(withCells(tableOf('a | b\n--- | ---\nc'), 1, 0, [row, row])).slice(1), [row, row]);
});
