/** Edits of one table in a note by two people. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { apply, changesFromSplices, type Splice } from '../../../../../main/shared/merge/changes.ts';
import { interleave } from '../../../../../renderer/content/text/interleave.ts';
import { mergeEditorText } from '../../../../../renderer/content/text/merge-text.ts';
import { placeAfter } from '../../../../../renderer/content/text/table-match.ts';
import { cellAt, parseMarkdownTable, type Table } from '../../../../../renderer/content/text/table-text.ts';
import {
  addColumn,
  addRow,
  cellOffset,
  removeColumn,
  removeRow,
  setCell,
  writtenOffset,
} from '../../../../../renderer/content/text/table-splices.ts';

const STOCK = '| Item | Count | Note |\n|---|--:|---|\n| Lamp | 12 |  |\n| Cable | 3 |  |';

type Edit = (table: Table) => readonly Splice[];

const tableOf = (text: string): Table => parseMarkdownTable(text) ?? assert.fail(`no table: ${text}`);
const edited = (text: string, ...edits: readonly Edit[]): string =>
  edits.reduce((now, edit) => apply(now, changesFromSplices(now, edit(tableOf(now)))), text);
const set =
  (row: number, column: number, text: string): Edit =>
  (table) =>
    setCell(table, row, column, text);
const inNote = (table: string): string => `# Stock\n\n${table}\n\nEnd.\n`;
const sidesOf = (mine: readonly Edit[], theirs: readonly Edit[]) => ({
  common: inNote(STOCK),
  mine: inNote(edited(STOCK, ...mine)),
  theirs: inNote(edited(STOCK, ...theirs)),
  contentType: 'text/markdown',
});
/** Merges as a window does for edits that both people saw. */
const together = (mine: readonly Edit[], theirs: readonly Edit[]): string | undefined =>
  mergeEditorText(sidesOf(mine, theirs)) ?? interleave(sidesOf(mine, theirs))?.text;

test('a cell is found again after rows and columns change', () => {
  const after = (...edits: readonly Edit[]): unknown =>
    placeAfter(tableOf(STOCK), tableOf(edited(STOCK, ...edits)), { row: 2, column: 1 });
  assert.deepEqual(
    after((table) => addColumn(table, 0)),
    { row: 2, column: 2 },
  );
  assert.deepEqual(
    after(
      (table) => addRow(table, 0),
      (table) => removeColumn(table, 0),
    ),
    { row: 3, column: 0 },
  );
  assert.deepEqual(
    after(
      (table) => removeRow(table, 1),
      (table) => addRow(table, 1),
    ),
    { row: 1, column: 1 },
  );
  assert.deepEqual(
    after(set(2, 0, 'Wire'), (table) => addRow(table, 1)),
    { row: 3, column: 1 },
  );
  assert.equal(
    after((table) => removeRow(table, 2)),
    undefined,
  );
  assert.equal(
    after((table) => removeColumn(table, 1)),
    undefined,
  );
});

test('typing stays under its heading when somebody changes the columns', () => {
  const sides = sidesOf([set(1, 2, 'broken')], [(table) => addColumn(table, 1), set(0, 2, 'Shelf'), set(1, 2, 'B4')]);
  const merged = inNote(
    '| Item | Count | Shelf | Note |\n|---|--:| --- |---|\n| Lamp | 12 | B4 | broken |\n| Cable | 3 |  |  |',
  );
  assert.equal(mergeEditorText(sides), merged);
  const crlf = (text: string): string => text.replaceAll('\n', '\r\n');
  assert.equal(
    mergeEditorText({ ...sides, common: crlf(sides.common), mine: crlf(sides.mine), theirs: crlf(sides.theirs) }),
    crlf(merged),
  );
  const row = [(table: Table) => addRow(table, 2), set(3, 2, 'soon')];
  assert.equal(
    mergeEditorText(sidesOf(row, [(table) => removeColumn(table, 1)])),
    inNote('| Item | Note |\n|---|---|\n| Lamp |  |\n| Cable |  |\n|   | soon |'),
  );
});

test('unseen edits of one row, or of a removed column, are a conflict', () => {
  const wider: Edit = (table) => addColumn(table, 0);
  assert.equal(mergeEditorText(sidesOf([set(1, 2, 'broken')], [set(1, 0, 'Torch'), wider])), undefined);
  assert.equal(mergeEditorText(sidesOf([set(1, 1, '11')], [(table) => removeColumn(table, 1)])), undefined);
});

test('a row or column that is removed while somebody types in it stays', () => {
  const mine = [set(1, 2, 'broken')];
  for (const theirs of [(table: Table) => removeRow(table, 1), (table: Table) => removeColumn(table, 2)])
    assert.equal(together(mine, [theirs]), inNote(edited(STOCK, ...mine)));
});

// @tier ci, portable
test('after any two edits the table is whole, and typed text is there once, in its row and column', async () => {
  const index = fc.nat(2);
  const edit = fc.oneof(
    index.map(
      (at): Edit =>
        (table) =>
          addRow(table, Math.min(at, table.rows.length - 1)),
    ),
    index.map(
      (at): Edit =>
        (table) =>
          addColumn(table, Math.min(at, table.aligns.length - 1)),
    ),
    index.map(
      (at): Edit =>
        (table) =>
          removeRow(table, at),
    ),
    index.map(
      (at): Edit =>
        (table) =>
          removeColumn(table, at),
    ),
  );
  await fc.assert(
    fc.property(fc.constantFrom(1, 2), index, edit, fc.boolean(), (row, column, theirs, isSwapped) => {
      const typed = `${cellAt(tableOf(STOCK), row, column)}XY`;
      const [one, two] = [[set(row, column, typed)], [theirs]];
      const merged = isSwapped ? together(two, one) : together(one, two);
      const table = tableOf(merged?.slice('# Stock\n\n'.length, -'\n\nEnd.\n'.length) ?? '');
      const place = cellOffset(table, table.text.indexOf('XY'));
      assert.equal(table.text.split('XY').length, 2);
      assert.equal(cellAt(table, place.row, place.column), typed);
      assert.equal(cellAt(table, 0, place.column), cellAt(tableOf(STOCK), 0, column));
      assert.match(table.text.split('\n')[place.row + 1] ?? '', row === 1 ? /Lamp|12/ : /Cable|3/);
    }),
    { seed: 20_261_226, numRuns: 400 },
  );
});

test('a cursor maps between a cell and its Markdown', () => {
  const table = tableOf('| a\\|b<br/>c |  |\n|---|---|');
  const offsets = [0, 1, 2, 3, 4, 5, 6].map((offset) => writtenOffset(table, 0, 0, offset) ?? -1);
  assert.deepEqual(offsets, [2, 3, 5, 6, 11, 12, 13]);
  assert.deepEqual(
    offsets.map((at) => cellOffset(table, at).offset),
    [0, 1, 2, 3, 4, 5, 6],
  );
  assert.equal(writtenOffset(table, 0, 1, 0), 15);
});
