/** When a sheet's only filter gives way to the detected heading row. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type LayoutOptions, rangeWarnings, readLayout } from '../../../../../main/exchange/sheets/layout.ts';

/**
 * Returns the heading row, the number of records, and the rows with a warning.
 * @param text Rows between bars. The range begins at `>`. Digits are a number, unless an apostrophe precedes them.
 */
async function read(text: string, options: LayoutOptions = {}, isTable = false) {
  const lines = text.split('|');
  const rows = lines.map((line, at) => ({
    number: at + 1,
    cells: line
      .replace('>', '')
      .split(',')
      .map((cell) => (/^\d+$/.test(cell) ? Number(cell) : cell.replace("'", '') || null)),
  }));
  const first = { row: lines.findIndex((line) => line.startsWith('>')) + 1, column: 0 };
  const last = { row: rows.length, column: rows.at(-1)!.cells.length - 1 };
  const sheet = { rows, isTyped: true, ranges: [{ first, last, hasHeadings: true, isTable }] };
  const { table, warnings } = await readLayout(sheet, options);
  const warned = [...warnings, ...rangeWarnings(sheet, table, undefined)].map(({ row }) => row);
  return [table.head?.number, table.rows.length, warned];
}

const BLOCKS = 'Item,Count|Lamp,1|Saw,2|Fan,3||>Item,Count|Pen,4|Ink,5';
const ROLES = 'Name,Role||>Ana,Lead|Ben,Rep|Cy,Dev';

test('a range below the same headings drops no rows', async () => {
  for (const isTable of [false, true]) assert.deepEqual(await read(BLOCKS, {}, isTable), [1, 6, [6]]);
  assert.deepEqual(await read('Stock|Item,Count|Lamp,1|Cellar|>ITEM ,count|Pen,4'), [2, 4, [5]]);
  assert.deepEqual(await read('Item,Count,Note|Lamp,1,New||>Item,Count|Pen,4'), [1, 3, [4]]);
  assert.deepEqual(await read(BLOCKS, { keyColumn: 'Item' }), [1, 6, []]);
});

test('a filter that begins with data does not supply the headings', async () => {
  for (const [text, ...expected] of [
    [ROLES, 1, 3, [3]],
    ['Staff|Name,Role,Note||>Ana,Lead|Ben,Rep,New', 2, 2, [4]],
    ['Name,Role||Sales|>Ana,Lead|Ben,Rep', 1, 3, [4]],
    ['Item,Count||>Lamp,1|Saw,2', 1, 2, [3]],
    ['Item,Count,Price||>Lamp,none,5|Saw,2,6|Fan,3,7', 1, 3, [3]],
    ["Item,Count||>Lamp,'1|Saw,'2", 1, 2, [3]],
    ['Name,Born||>Ana,1990|Ben,1985', 1, 2, [3]],
    ['Task,Due|Plan,2026-01-02||>Buy,2026-03-04|Pay,2026-05-06', 1, 3, [4]],
    ['Name,Mail|Ana,a@example.com||>Ben,b@example.com|Cy,c@example.com', 1, 3, [4]],
    ['Name,Role|Ana,Lead||>Ben,Rep|Cy,Dev|Di,Rep', 1, 4, [4]],
    ['>2026-03-04,Buy|2026-05-06,Pay', undefined, 2, [1]],
  ] as const)
    assert.deepEqual(await read(text), expected, text);
});

test('any other range decides, and warns of the rows that it leaves out', async () => {
  for (const [text, ...expected] of [
    ['Car,Seats|Van,3||>Item,Count|Pen,4', 4, 1, [1]],
    ['Car,Color|Van,Red||>Name,Role|Ana,Lead', 4, 1, [1]],
    ['Team,Sales||>Name,Room|Ana,A1|Ben,A2', 3, 2, [1]],
    ['Team,Sales||>Name,Role,City|Ana,Lead,Rome', 3, 1, [1]],
    ['Staff,2026||>Name,Role|Ana,Lead', 3, 1, [1]],
    ['Team: Sales,By: Ana||>Name,Role|Ana,Lead', 3, 1, [1]],
    ['Team:,Sales||>Name,Role|Ana,Lead', 3, 1, []],
    ['Team,Sales||>Item,2025|Pens,40|Ink,50', 3, 2, [1]],
    ["Team,Sales||>Shoe,'38|Boot,4|Clog,5", 3, 2, [3, 1]],
  ] as const)
    assert.deepEqual(await read(text), expected, text);
  assert.deepEqual(await read(ROLES, {}, true), [3, 2, [1]]);
  assert.deepEqual(await read(ROLES, { keyColumn: 'Ana' }), [3, 2, [1]]);
});

test('an import that 0.8 began keeps its rows', async () => {
  for (const text of [BLOCKS, ROLES]) assert.equal((await read(text, { trustsRange: true }))[1], 2);
});
