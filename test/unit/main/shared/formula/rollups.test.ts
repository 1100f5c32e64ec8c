import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../main/contract/data/tables.ts';
import { FormulaError } from '../../../../../main/shared/formula/formula-error.ts';
import { compileFormulas, type FormulaRecord } from '../../../../../main/shared/formula/formulas.ts';
import type { TableRows } from '../../../../../main/shared/formula/rollups.ts';
import { withTables } from '../../../../../main/shared/formula/table-names.ts';

const computed = (field: string, formula: string): ColumnSpec => ({ field, label: field, kind: 'formula', formula });
const STOCK: readonly ColumnSpec[] = [
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR' },
  { field: 'usd', label: 'Dollars', kind: 'money', currency: 'USD' },
  { field: 'n', label: 'In stock', kind: 'count' },
  { field: 'due', label: 'Due', kind: 'date' },
  { field: 'old', label: 'Old', kind: 'number', deleted: true },
  { field: 's', label: 'Supplier', kind: 'link', folder: 'Suppliers' },
  computed('value', 'price * n'),
  computed('back', 'IFERROR(s.result, 0)'),
  computed('costly', Array(600).fill('n').join('+')),
];
const ROWS: readonly FormulaRecord[] = [
  { key: 'Pads', values: { price: 12.5, n: 3, s: 'Suppliers/Velo', due: '2027-02-01' } },
  { key: 'Bell', values: { price: 0.1, n: 2, s: 'Suppliers/Velo/second id', due: '2027-01-01' } },
  { key: 'Tape', values: { s: 'Suppliers/Velo' } },
  { key: 'Nut', values: { price: 'ask', s: 'Suppliers/North' } },
  { key: 'Namesake', values: { price: 99, s: 'Customers/Velo' } },
];

/** An id spells the bucket and the key of its record. */
function open(formula: string, rows: TableRows = ROWS, bucket = 'Suppliers') {
  const nameOf = (id: string) => ({ bucket: id.split('/')[0]!, key: id.split('/')[1]! });
  const result = computed('result', formula);
  let passes = 0;
  const formulas = compileFormulas([...(bucket === 'Stock' ? STOCK : []), result], {
    columnsOf: (table) => (table === 'Stock' ? STOCK : []),
    linked: (id) => ({ ...nameOf(id), values: {} }),
    today: () => '2027-04-03',
    linking: { bucket, nameOf: (id) => (id === 'pending' ? id : nameOf(id)), rowsOf: () => ((passes += 1), rows) },
  });
  const raw = (key: string) => formulas.valueOf('result', { key, values: {} });
  const of = (key: string) => {
    const value = raw(key);
    return value instanceof FormulaError ? value.code : value;
  };
  return { raw, of, passes: () => passes, currency: formulas.shown(result).currency };
}

const many = (length: number, link: (at: number) => string) =>
  Array.from({ length }, (_, at) => ({ key: `${at}`, values: { n: 1, price: 2, s: link(at) } }));

test('a rollup covers the rows that name any id of the record', () => {
  for (const [formula, linked, unlinked] of [
    ['SUM(Stock[s].price)', 12.6, 0],
    ['sum([Stock][Supplier].value) * 2', 75.4, 0],
    ['COUNT(Stock[s])', 3, 0],
    ['COUNT(Stock[s].price)', 2, 0],
    ['MIN(Stock[s].price)', 0.1, null],
    ['MAX(Stock[s].due) + 1', '2027-02-02', null],
    ['AVERAGE(Stock[s].n)', 2.5, null],
  ] as const)
    assert.deepEqual(['Velo', 'Idle'].map(open(formula).of), [linked, unlinked], formula);
});

test('a wrong rollup names its cause', () => {
  for (const [formula, code] of [
    ['SUM(Stock[s])', 'syntax'],
    ['SUM(Stock[s].n * 2)', 'syntax'],
    ['ABS(Stock[s].n)', 'syntax'],
    ['SUM(Other[s].n)', 'unknown-column'],
    ['SUM(Stock[n].n)', 'type'],
    ['SUM(Stock[s].old)', 'deleted-column'],
    ['IFERROR(SUM(Stock[s].back), 0)', 'cycle'],
  ] as const)
    assert.equal(open(formula).of('Velo'), code, formula);
  const error = open('SUM(Stock[s].price)').raw('North') as FormulaError;
  assert.equal(error.message(), 'In “Nut”: “ask” is not a number.');
});

test('missing rows never give a number', () => {
  const results = (['loading', 'incomplete', 'too-large'] as const).map((rows) =>
    open('IFERROR(SUM(Stock[s].n), 0)', rows).of('Velo'),
  );
  assert.deepEqual(results, ['loading', 'incomplete', 'limit']);
});

// @tier ci, portable
test('one pass serves all rows, within a bound for the table', () => {
  const rows = many(20_000, (at) => `Suppliers/${at % 5_000}`);
  const { of, passes } = open('SUM(Stock[s].value) + COUNT(Stock[s])', rows);
  for (let at = 0; at < 5_000; at += 1) assert.equal(of(`${at}`), 12);
  assert.equal(passes(), 1);
  const costly = 'SUM(Stock[s].costly)';
  assert.equal(open(costly, rows).of('0'), 'limit');
  assert.equal(open(costly, rows.slice(10_000)).of('0'), 1_200);
  assert.equal(open(`${costly} + ${costly}`, rows.slice(10_000)).of('0'), 'limit');
});

test('a deep tree adds up, and a ring is a cycle', () => {
  const formula = '1 + SUM(Stock[s].result)';
  assert.equal(
    open(
      formula,
      many(10_000, (at) => `Stock/${at - 1}`),
      'Stock',
    ).of('0'),
    10_000,
  );
  const ring = open(
    formula,
    many(3, (at) => `Stock/${(at + 1) % 3}`),
    'Stock',
  );
  assert.deepEqual(['0', '1', '2'].map(ring.of), ['cycle', 'cycle', 'cycle']);
});

test('the currency of a result follows from its operands', () => {
  const currencyOf = (formula: string) => open(formula, ROWS, 'Stock').currency;
  for (const formula of [
    'price * n',
    '-value / n + 1',
    'ROUND(price * 119%, n)',
    'IF(usd > 1, price, 0)',
    'MAX(Stock[s].value)',
    'price * value / price',
    'price + SUM(Stock[s].result)',
  ])
    assert.equal(currencyOf(formula), 'EUR', formula);
  for (const formula of [
    'value / price',
    'price * price',
    'n / price',
    'price + usd',
    'IF(n, price, n)',
    'COUNT(Stock[s].price)',
    'price > 1',
    'SQRT(price)',
    'result',
  ])
    assert.equal(currencyOf(formula), undefined, formula);
});

test('renaming a table leaves columns and texts of that name', () => {
  assert.equal(
    withTables('SUM(a[a].a) & a & "SUM(a[a])"', () => 'b c'),
    'SUM([b c][a].a) & a & "SUM(a[a])"',
  );
});

test('a link whose id has not arrived withholds the sum, and is named', () => {
  const rows = [...ROWS, { key: 'Chain', values: { price: 5, s: 'pending' } }];
  const result = open('IFERROR(SUM(Stock[s].price), 0)', rows).raw('Velo');
  assert.ok(result instanceof FormulaError);
  assert.match(result.message(), /“Chain”/);
});
