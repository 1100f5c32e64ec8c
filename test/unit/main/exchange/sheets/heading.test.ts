import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readSheetTable } from '../../../../../main/exchange/sheets/table.ts';

const sheetOf = (rows: readonly (readonly string[])[]) => ({
  rows: rows.map((cells, at) => ({ number: at + 1, cells })),
  isTyped: false,
});

/** Reads lines of space-separated cells. A dash is an empty cell. */
async function read(
  ...lines: readonly string[]
): Promise<{ readonly names: string; readonly rows: number; readonly above: readonly number[] }> {
  const rows = lines.map((line) => line.split(' ').map((cell) => (cell === '-' ? '' : cell)));
  const { columns, rows: records, above } = await readSheetTable(sheetOf(rows));
  return { names: columns.map(({ name }) => name).join(' '), rows: records.length, above };
}

test('remarks beside a table do not hide its headings', async () => {
  assert.deepEqual(
    await read('Name Count Place', 'Lamp 3 A1', 'Chair 4 B2 new', 'Desk 2 B1 x sold', 'Saw 1 C1 - - gone'),
    { names: 'Name Count Place D E F', rows: 4, above: [] },
  );
  assert.deepEqual(await read('Name Room', 'Lamp A1', 'Chair B2 new x', 'Desk B1'), {
    names: 'Name Room C D',
    rows: 3,
    above: [],
  });
  const far = Array.from({ length: 40 }, (_, at) => `Item${at} B12`);
  assert.deepEqual(await read('Name Room', ...far, 'Saw C1 a b c d e'), {
    names: 'Name Room C D E F G',
    rows: 41,
    above: [],
  });
});

test('a legend beside a table does not hide its headings', async () => {
  assert.deepEqual(
    await read(
      'Name Count Place',
      'Lamp 3 A1 - Sign Means Who',
      'Chair 4 B2 - x sold Ada',
      'Desk 5 B2 - y lent Bob',
      'Saw 6 C2',
    ),
    { names: 'Name Count Place E F G', rows: 4, above: [] },
  );
});

test('a legend may be wider than its table, also in a sheet without its empty columns', async () => {
  const lines = ['Name Count', 'Lamp 3 - Sign Means Who', 'Saw 4 - x sold Ada', 'Axe 5 - y lent Bob'];
  assert.deepEqual(await read(...lines), { names: 'Name Count D E F', rows: 3, above: [] });
  const sparse = { ...sheetOf(lines.map((line) => line.replace(' -', '').split(' '))), columns: [0, 1, 3, 4, 5] };
  assert.deepEqual(
    (await readSheetTable(sparse)).columns.map(({ name }) => name),
    ['Name', 'Count', 'D', 'E', 'F'],
  );
});

test('a remark does not replace headings that are years', async () => {
  assert.deepEqual(await read('Owner Ada', 'Item 2024 2025 2026', 'Lamp 3 4 5', 'Saw 4 5 6'), {
    names: 'Item 2024 2025 2026',
    rows: 2,
    above: [1],
  });
});

test('a list without headings loses no row', async () => {
  assert.deepEqual(await read('1 Lamp', '2 Saw', '3 Nail'), { names: 'A B', rows: 3, above: [] });
  assert.deepEqual(await read('Year 2025', '1 Saw', '2 Nail'), { names: 'Year 2025', rows: 2, above: [] });
  const sheet = sheetOf([
    ['Lamp', 'Hall'],
    ['Saw', 'Cellar'],
  ]);
  assert.deepEqual(
    [(await readSheetTable(sheet)).rows.length, (await readSheetTable(sheet, { headerRow: 0 })).rows.length],
    [1, 2],
  );
});

test('headings may begin with a number', async () => {
  assert.deepEqual(await read('2025 Budget Spent', '101 500 20', '102 300 30'), {
    names: '2025 Budget Spent',
    rows: 2,
    above: [],
  });
  const sheet = sheetOf([
    ['100', 'Budget'],
    ['101', '500'],
    ['102', '300'],
  ]);
  const namesFor = async (key?: string): Promise<readonly string[]> =>
    (await readSheetTable(sheet, { keyColumn: key })).columns.map(({ name }) => name);
  assert.deepEqual(
    [await namesFor(), await namesFor('A'), await namesFor('100'), await namesFor('Budget')],
    [
      ['A', 'B'],
      ['A', 'B'],
      ['100', 'Budget'],
      ['100', 'Budget'],
    ],
  );
});

test('rows above the headings are reported, except a title', async () => {
  assert.deepEqual(await read('Inventory', 'Owner Ada', 'Name Phone Mail Street City', 'Ada 1', 'Bob 2 b@x', 'Cy 3'), {
    names: 'Name Phone Mail Street City',
    rows: 3,
    above: [2],
  });
  assert.deepEqual(await read('Owner Ada', 'Item 2024 2025 2026 2027', 'Lamp 3', 'Saw 4 5 6 7'), {
    names: 'Item 2024 2025 2026 2027',
    rows: 2,
    above: [1],
  });
});

test('labels above a sparse table are not headings', async () => {
  for (const above of [['Date 2026-03-02', 'Author Anna'], ['Team: Sales', 'Author: Anna'], ['Year 2026']]) {
    const found = await read(
      ...above,
      'Name Count Place Owner Serial',
      'Lamp 3',
      'Chair 4',
      'Desk 5',
      'Saw 1',
      'Axe 1',
    );
    assert.deepEqual(found, { names: 'Name Count Place Owner Serial', rows: 5, above: above.map((_, at) => at + 1) });
  }
});
