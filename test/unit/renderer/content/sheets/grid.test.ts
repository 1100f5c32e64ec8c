import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ShownCell } from '../../../../../main/contract/index.ts';
import { clamped, copiedText } from '../../../../../renderer/content/sheets/selection.ts';
import { sheetKindOf } from '../../../../../renderer/content/sheets/sheet-kind.ts';
import { ShownSheet, type SheetLayout } from '../../../../../renderer/content/sheets/shown-sheet.ts';
import { readBlock } from '../../../../../renderer/ui/platform/clipboard-cells.ts';

function layoutOf(cells: readonly ShownCell[]): SheetLayout {
  const sheet = new ShownSheet();
  sheet.add(cells);
  return sheet.layOut();
}

function copyAll(cells: readonly ShownCell[]): string | undefined {
  const sheet = layoutOf(cells);
  return copiedText(sheet, {
    anchor: clamped(sheet, { row: Infinity, column: Infinity }),
    head: { row: 0, column: 0 },
  });
}

test('short gaps stay, and long ones shrink to one line', () => {
  const sheet = layoutOf([
    [1_048_575, 16_383, 'far', false],
    [2, 1, 'near', false],
  ]);
  assert.deepEqual(sheet.rows, [0, 1, 2, 3, 1_048_575]);
  assert.deepEqual(sheet.columns, [0, 1, 2, 16_383]);
  assert.deepEqual([sheet.textAt(2, 1), sheet.textAt(4, 3), sheet.textAt(0, 0)], ['near', 'far', '']);
});

test('many gaps cannot outgrow the largest element', () => {
  const sheet = layoutOf(Array.from({ length: 20_000 }, (_, at) => [at * 50, 0, 'x', false]));
  assert.equal(sheet.rows.length, 20_000);
});

test('copied cells keep their places, tabs, quotes and line breaks', () => {
  const text = copyAll([
    [0, 0, 'a\tb', false],
    [0, 1, '"Alpha" scope', false],
    [1, 1, 'one\ntwo', false],
  ]);
  assert.deepEqual(readBlock(text ?? ''), [
    ['a\tb', '"Alpha" scope'],
    ['', 'one\ntwo'],
  ]);
});

test('copied text never becomes a formula, and numbers stay numbers', () => {
  const text = copyAll([
    [0, 0, '=1+1', false],
    [0, 1, '-1.50', true],
    [0, 2, '-SUM(1)', true],
    [0, 3, '-', false],
  ]);
  assert.equal(text, "'=1+1\t-1.50\t'-SUM(1)\t-");
});

test('a selection of too many cells is not copied', () => {
  assert.equal(copyAll(Array.from({ length: 3_000 }, (_, at) => [at, at, 'x', false])), undefined);
});

test('the name decides only if the type is vague', () => {
  assert.equal(sheetKindOf('Stock.ODS', 'application/octet-stream'), 'workbook');
  assert.equal(sheetKindOf('Stock', 'text/csv; charset=utf-8'), 'csv');
  assert.equal(sheetKindOf('About.csv', 'text/markdown'), undefined);
  assert.equal(sheetKindOf('Old.xls', 'application/vnd.ms-excel'), undefined);
});
