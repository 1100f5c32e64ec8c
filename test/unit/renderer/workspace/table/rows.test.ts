/** Sorting, filtering and the columns of a table. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decimalMarkOf } from '../../../../../main/shared/fields/amounts.ts';
import { formatBound, filterLabel, parseBound } from '../../../../../renderer/workspace/table/filter-text.ts';
import { passes, valueChoices, type ColumnFilter } from '../../../../../main/shared/table/column-filter.ts';
import {
  fittingWidth,
  withNewColumns,
  inUserOrder,
  type Column,
  widenedColumns,
} from '../../../../../renderer/workspace/table/columns.ts';
import { columnKind, sumNumericCells, undeclaredColumn } from '../../../../../main/shared/table/columns.ts';
import { inserted, rowComparator } from '../../../../../main/shared/table/row-order.ts';
import { saveViewSettings, readViewSettings } from '../../../../../renderer/context/view-settings.ts';
import { matcherOf, repeatsNames, toTableRow, type TableRow } from '../../../../../main/shared/table/rows.ts';

const row = (key: string, record: object = {}): TableRow =>
  toTableRow({ key, text: JSON.stringify(record), context: 'c', siblings: 1 }) ?? assert.fail(key);
const plain = (name: string): Column => undeclaredColumn({ name, isNumeric: false, widthPx: 0 });
const names = (rows: readonly TableRow[]): string[] => rows.map(({ key }) => key);

test('rows are sorted by value, empty ones last', () => {
  const rows = [
    row('Shelf 10', { n: 5, at: '2026-03-02' }),
    row('Shelf 2', { n: 12, at: '2025-12-01' }),
    row('shelf 1', { n: null }),
    row('Äpfel', { n: 'many', at: '' }),
  ];
  assert.deepEqual(names(rows.toSorted(rowComparator('en'))), ['Äpfel', 'shelf 1', 'Shelf 2', 'Shelf 10']);
  assert.deepEqual(names(rows.toSorted(rowComparator('en', plain('n'), false))), [
    'Shelf 10',
    'Shelf 2',
    'Äpfel',
    'shelf 1',
  ]);
  assert.deepEqual(names(rows.toSorted(rowComparator('en', plain('n'), true))), [
    'Äpfel',
    'Shelf 2',
    'Shelf 10',
    'shelf 1',
  ]);
  assert.deepEqual(names(rows.toSorted(rowComparator('en', plain('at'), true))), [
    'Shelf 10',
    'Shelf 2',
    'Äpfel',
    'shelf 1',
  ]);
});

test('amounts that are texts are sorted by value', () => {
  for (const prices of [
    ['80 €', '900 €', '1.500 €', '12.000 €'],
    ['$80', '$1,500'],
    ['80 EUR', '900 EUR'],
    ['850,07', '1.516,17', '12.000,00'],
    ['$ 9.50', '$ 1,516.10', '$ 12,000.00'],
    ['7,00 €', '99,90 €', '1\u202f516,17 €'],
  ]) {
    const rows = prices.map((price) => row(price, { price })).toReversed();
    const [, column] = withNewColumns([], rows);
    assert.deepEqual(names(rows.toSorted(rowComparator('en', column && undeclaredColumn(column)))), prices);
    assert.equal(column?.isNumeric, true);
  }
  for (const texts of [
    ['1.9', '1.10'],
    ['007', '1.50'],
    ['1.249', '2.500'],
    ['B12', '1.50'],
    ['1,50', '1.50'],
    ['12', '13'],
    ['1.500 KWD', '2.250 KWD'],
    ['900 KWH', '1.500 KWH'],
  ])
    assert.equal(decimalMarkOf(texts), undefined, texts.join(' '));
});

test('a new row is inserted in sort order', () => {
  const rows = ['Item 1', 'Item 2', 'Item 10'].map((key) => row(key));
  assert.deepEqual(names(inserted(rows, row('Item 3'), rowComparator('en'))), [
    'Item 1',
    'Item 2',
    'Item 3',
    'Item 10',
  ]);
  assert.deepEqual(names(inserted([], row('Item 3'), rowComparator('en'))), ['Item 3']);
});

test('every word has to be in the row', () => {
  const one = row('KD-5521', { place: 'Große Küche', bought: '2026-03-02', lent: true });
  for (const words of ['kuche', 'KÜCHE 5521', '2026-03 yes', '  ']) assert.equal(matcherOf(words)(one), true, words);
  for (const words of ['kuche bad', '5522']) assert.equal(matcherOf(words)(one), false, words);
});

test('a row is searched as it is written', () => {
  const seek = (text: string, words: string): boolean =>
    matcherOf(words)(toTableRow({ key: 'k', text, context: 'c', siblings: 1 }) ?? assert.fail(text));
  for (const [text, words] of [
    ['{"a":1.50}', '1.50'],
    ['{ "a" : 1e3 }', '1e3'],
    ['{"a":"b","b":12345678901234567890}', '12345678901234567890'],
    ['{"a":{"b":[7]}}', '[7]'],
    ['{"a":"one\\ntwo"}', 'two'],
    ['\uFEFF{"a":"x"}', 'x'],
  ] as const) {
    assert.ok(seek(text, words), text);
  }
  assert.equal(seek('{"room":"B12"}', 'room'), false, 'field names must not match');
  for (const text of ['{"a":1,"a":2}', '{"a":1,"\\u0061":2}', '[1]', '7', '{'])
    assert.equal(toTableRow({ key: 'k', text, context: 'c', siblings: 1 }), undefined, text);
});

test('a column filter passes only the matching values', () => {
  const rows = [
    row('a', { room: 'B12 ', due: '2026-03-02', price: 5, 2027: 1 }),
    row('b', { room: 'C3', due: '2026-12-24', price: '7' }),
    row('c', { due: '', price: 12 }),
    row('d', { room: 'B12' }),
  ];
  const left = (name: string, filter: ColumnFilter): string => names(rows.filter(passes(filter, plain(name)))).join('');
  assert.equal(left('room', { kind: 'values', values: new Set(['B12']) }), 'ad');
  assert.equal(left('room', { kind: 'values', values: new Set(['', 'C3']) }), 'bc');
  assert.equal(left('due', { kind: 'days', from: '', to: '2026-12-21' }), 'a');
  assert.equal(left('due', { kind: 'days', from: '2026-03-02', to: '' }), 'ab');
  assert.equal(left('price', { kind: 'numbers', from: 5, to: null }), 'ac');
  assert.equal(left('constructor', { kind: 'values', values: new Set(['']) }), 'abcd');
  assert.deepEqual(valueChoices(rows, plain('room'), 'en'), [
    { words: 'B12', count: 2 },
    { words: 'C3', count: 1 },
    { words: '', count: 1 },
  ]);
  assert.equal(filterLabel({ kind: 'values', values: new Set(['B12', '']) }), 'B12, empty');
  assert.match(filterLabel({ kind: 'days', from: '', to: '2026-12-21' }), /^up to .*21/);
  const due = ['2026-12-21T14:30', '2026-12-22', 'soon', '01.12.2026'].map(
    (day) => toTableRow({ key: day, text: JSON.stringify({ due: day }), context: '', siblings: 1 }) ?? assert.fail(),
  );
  const within = (from: string, to: string): readonly string[] =>
    due.filter(passes({ kind: 'days', from, to }, plain('due'))).map(({ key }) => key);
  assert.deepEqual(
    [within('2026-12-21', '2026-12-21'), within('2026-12-22', ''), within('', '2026-12-21')],
    [['2026-12-21T14:30'], ['2026-12-22'], ['2026-12-21T14:30']],
  );
});

test("a range bound is parsed with the column's decimal mark", () => {
  const read = (typed: string, decimalMark?: ',' | '.') =>
    parseBound(typed, decimalMark === undefined ? {} : { decimalMark });
  assert.deepEqual(
    ['1.500', '1.500,00', '1,5', '1.5', '99,50 €'].map((typed) => read(typed, ',')),
    [1_500, 1_500, 1.5, 1.5, 99.5],
  );
  assert.deepEqual(
    ['1,500', '1.500', '1,5', '1.', '-', ' ', 'many', '1.2.3'].map((typed) => read(typed)),
    [1_500, 1.5, 1.5, 1, null, null, undefined, undefined],
  );
  for (const decimalMark of ['.', ','] as const)
    for (const end of [1.234, -0.5, 1_500])
      assert.equal(parseBound(formatBound(end, { decimalMark }), { decimalMark }), end);
});

test('the sum includes amounts in every notation', () => {
  const rows = ['1,50 €', '2,50 €', '99.50 €', '1.500 €'].map((price) => row(price, { price }));
  const columns = withNewColumns([], rows.slice(0, 2));
  assert.equal(
    sumNumericCells(
      rows,
      columns.map((column) => undeclaredColumn(column)),
    ),
    1_603.5,
  );
});

test('columns are the fields of all records', () => {
  const first = withNewColumns([], [row('a', { kind: 'Lamp', count: 3 })]);
  assert.deepEqual(
    first.map(({ name, isNumeric }) => [name, isNumeric]),
    [
      ['', false],
      ['kind', false],
      ['count', true],
    ],
  );
  assert.equal(withNewColumns(first, [row('b', { count: 4 })]), first);
  assert.deepEqual(
    withNewColumns(first, [row('b', { place: 'B12', kind: '' })]).map(({ name }) => name),
    ['', 'kind', 'count', 'place'],
  );
  assert.equal(toTableRow({ key: 'list', text: '[1]', context: 'c', siblings: 1 }), undefined);
  assert.equal(toTableRow({ key: 'away', context: '', siblings: 1 })?.text, undefined);
  assert.equal(columnKind([row('a', { n: null }), row('b', { n: 1 })], 'n'), 'number');
});

test('a field that only repeats the names gets no column', () => {
  const rows = [row('Lamp 1', { Item: 'Lamp 1', n: 1 }), row('Lamp 2', { n: 1 })];
  assert.deepEqual(
    ['Item', 'n'].map((column) => repeatsNames(rows, column)),
    [true, false],
  );
  assert.equal(repeatsNames([...rows, row('Lamp 3', { Item: 'Lamp three' })], 'Item'), false);
  assert.equal(repeatsNames([row('Lamp 1', { lent: null })], 'lent'), false, 'an empty field must get a column');
  assert.deepEqual(
    [1000, 1001].map((number) => repeatsNames([row('1000', { number })], 'number')),
    [true, false],
    'a number must count only if it equals the name',
  );
});

test('the view of a folder is remembered', () => {
  const kept = new Map<string, string>();
  const storage = {
    getItem: (name: string) => kept.get(name) ?? null,
    setItem: (name: string, value: string) => void kept.set(name, value),
  };
  saveViewSettings(storage, 't', 'inventory', { view: 'table' });
  saveViewSettings(storage, 't', 'inventory', { widths: { n: 90 } });
  assert.deepEqual(readViewSettings(storage, 't', 'inventory'), { view: 'table', widths: { n: 90 } });
  assert.deepEqual(readViewSettings(storage, 't', 'notes'), { widths: {} });
  const change = { places: ['', 'n'], order: { column: 'n', isDown: true } };
  saveViewSettings(storage, 't', 'inventory', change);
  assert.deepEqual(readViewSettings(storage, 't', 'inventory'), { view: 'table', widths: { n: 90 }, ...change });
  for (const spoilt of ['{', '3', '{"view":"map","widths":{"n":"wide"},"places":[1],"order":{"column":1}}']) {
    for (const name of kept.keys()) kept.set(name, spoilt);
    const { widths, ...others } = readViewSettings(storage, 't', 'inventory');
    assert.deepEqual([widths ?? {}, others], [{}, {}]);
  }
});

test('a column is as wide as its widest cell', () => {
  const rows = [
    row('Bunsen burner with hose and stand', { place: 'B12', note: 'x'.repeat(400) }),
    row('Lamp', { place: '' }),
  ];
  const columns = withNewColumns([], rows);
  const [names = 0, place = 0, note = 0] = columns.map(({ widthPx }) => widthPx);
  assert.ok(names > 280 && place < 150 && note === 360, `${names} ${place} ${note}`);
  const later = [row('Saw', { place: 'Behind the stairs to the cellar' })];
  assert.ok((widenedColumns(columns, later)[1]?.widthPx ?? 0) > 250, 'rows that are read later count as well');
  assert.ok(fittingWidth(plain('note'), rows) > 700, 'fitting a column may exceed the default maximum');
});

test('a moved column keeps its position, and new columns go last', () => {
  const columns = withNewColumns([], [row('a', { x: 1, y: 2, z: 3 })]);
  const shown = (places: readonly string[]): string =>
    inUserOrder(columns, places)
      .map(({ name }) => name)
      .join(' ');
  assert.equal(shown([]), ' x y z');
  assert.equal(shown(['z', '', 'x', 'y']), ' z x y');
  assert.equal(shown(['', 'y']), ' y x z');
});
