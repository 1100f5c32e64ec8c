/** The state of a table against a fake member: paging, remote changes and filters. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';
import type { ColumnSpec, Params, RecordPage, TableSchema } from '../../../../../main/contract/index.ts';
import { RANDOM_LETTERS, spellRecordId } from '../../../../../main/shared/record-id.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { tablePorts, type Declarations } from './table-ports.ts';

const { RecordTable } = await import('../../../../../renderer/workspace/table/record-table.svelte.ts');

/** A fake member that serves these records in pages of the requested size. */
function setUp(records: Map<string, object>, declarations?: Declarations) {
  const asked: Params<'rows'>[] = [];
  const rowOf = (key: string) => ({ key, text: JSON.stringify(records.get(key)), context: 'c', siblings: 1 });
  const rows = (params: Params<'rows'>): Promise<RecordPage> => {
    asked.push(params);
    const { after = '', limit = 100, only } = params;
    if (only !== undefined)
      return Promise.resolve({ rows: only.filter((key) => records.has(key)).map(rowOf), others: 0 });
    const all = [...records.keys()].sort().filter((key) => key > after);
    const page = all.slice(0, limit);
    return Promise.resolve({
      rows: page.map(rowOf),
      others: 0,
      ...(all.length > limit && { next: page.at(-1) ?? '' }),
    });
  };
  const ports = tablePorts(rows, declarations);
  const table = new RecordTable(ports, 'b');
  const tell = (...keys: readonly string[]): void => {
    for (const key of keys) ports.emit({ type: 'put', bucket: 'b', key, context: 'x' });
  };
  return { table, asked, tell };
}

const names = (table: InstanceType<typeof RecordTable>): string[] => table.shown.map(({ key }) => key);

test('a table loads in few pages and sorts in natural order', async () => {
  const { table, asked } = setUp(new Map(Array.from({ length: 2_500 }, (_, at) => [`Item ${at + 1}`, { n: at }])));
  await soon(async () => assert.equal(table.loading, false));
  assert.equal(asked.length, 4);
  assert.deepEqual([names(table).slice(0, 3), names(table).at(-1)], [['Item 1', 'Item 2', 'Item 3'], 'Item 2500']);
  table.filter = 'item 2400';
  assert.deepEqual(names(table), ['Item 2400', 'Item 2401'], 'the search must match field values too');
  table.close();
});

test('a table shows loose matches only if no row matches exactly', async () => {
  const note = 'Heizungswartung XK4471B SN0098231 6204-2RS Maintenance e-mail Wi-Fi';
  const { table } = setUp(
    new Map([
      ['a', { note }],
      ['b', { note: 'house' }],
      ['c', { note: 'mouse' }],
    ]),
  );
  await soon(async () => assert.equal(table.loading, false));
  const shownFor = (words: string): readonly string[] => ((table.filter = words), names(table));
  for (const words of ['Wartung', '4471', '98231', 'XK-4471', '62042RS', 'email', 'wifi', 'maintenence'])
    assert.deepEqual(shownFor(words), ['a'], words);
  assert.deepEqual([shownFor('house'), table.isLoose], [['b'], false]);
  assert.deepEqual([shownFor('louse'), table.isLoose], [['b', 'c'], true]);
  assert.deepEqual(shownFor('?!'), []);
  table.close();
});

test('others’ changes stay in place, new rows are sorted', async () => {
  const records = new Map<string, object>([
    ['a', { n: 1 }],
    ['b', { n: 2 }],
    ['d', { n: 3 }],
  ]);
  const { table, tell, asked } = setUp(records);
  await soon(async () => assert.equal(table.loading, false));
  table.sortBy('n');
  records.set('a', { n: 9, place: 'B12' }).set('c', { n: 2.5 }).delete('d');
  tell('a', 'c', 'd');
  await soon(async () => assert.deepEqual(names(table), ['a', 'b', 'c']));
  assert.equal(table.shown[0]?.fields.get('n')?.written, '9');
  assert.deepEqual(
    table.columns.map(({ name }) => name),
    ['', 'n', 'place'],
  );
  assert.deepEqual(asked.at(-1)?.only, ['a', 'c', 'd'], 'the keys must be fetched in one request');
  table.close();
});

test('the edited record stays visible until the editor closes', async () => {
  const records = new Map<string, object>([
    ['a', { room: 'B12' }],
    ['b', { room: 'B12' }],
    ['c', { room: 'B12' }],
  ]);
  const { table, tell } = setUp(records);
  await soon(async () => assert.equal(table.loading, false));
  table.filterColumn('room', { kind: 'values', values: new Set(['B12']) });
  table.hold('b');
  records.set('b', { room: 'Attic' }).delete('c');
  tell('b', 'c');
  await soon(async () => assert.deepEqual(names(table), ['a', 'b']));
  records.delete('b');
  records.delete('a');
  tell('a', 'b');
  await soon(async () => assert.deepEqual(names(table), ['b']));
  await table.reload();
  assert.deepEqual(names(table), ['b'], 'the edited row must survive a reload');
  table.release();
  assert.deepEqual(names(table), []);
  table.close();
});

test('filters combine, and edited rows stay visible', async () => {
  const { table } = setUp(
    new Map([
      ['a', { room: 'B12', n: 1 }],
      ['b', { room: 'C3', n: 2 }],
      ['c', { room: 'B12', n: 3 }],
    ]),
  );
  await soon(async () => assert.equal(table.loading, false));
  table.filterColumn('room', { kind: 'values', values: new Set(['B12']) });
  table.filterColumn('n', { kind: 'numbers', from: 2, to: null });
  assert.deepEqual(names(table), ['c']);
  assert.deepEqual(
    table.rowsFor('room').map(({ key }) => key),
    ['b', 'c'],
    'only the other filters must apply',
  );
  const [row] = table.shown;
  assert.ok(row !== undefined);
  table.showSaved([{ ...row, key: 'c', values: { room: 'Attic', n: 3 } }]);
  assert.deepEqual(names(table), ['c']);
  table.showAll();
  assert.deepEqual([names(table), table.isFiltered], [['a', 'b', 'c'], false]);
  table.close();
});

const STOCK = new Map<string, object>([
  ['Bolt', { stock: 12, price: 0.1, size: 'large', old: 'x' }],
  ['Glue', { stock: 2, price: 4.5, size: 'small', old: 'x', note: 'keep cool' }],
  ['Nail', { stock: 'many', price: 0.05, size: 'large' }],
  ['Tape', { stock: 3, price: 1.2 }],
]);
const COLUMNS: readonly ColumnSpec[] = [
  { field: 'size', label: 'Size', kind: 'choice', choices: ['small', 'large'] },
  { field: 'stock', label: 'In stock', kind: 'count' },
  { field: 'price', label: 'Price', kind: 'money', currency: 'EUR', hidden: true },
  { field: 'old', label: 'Old', kind: 'text', deleted: true },
  { field: 'value', label: 'Value', kind: 'formula', formula: 'stock * price' },
  { field: 'low', label: 'Low', kind: 'formula', formula: 'stock < 5' },
];

async function openStock(records = new Map(STOCK), declarations: Declarations = { columns: COLUMNS }) {
  const opened = setUp(records, declarations);
  await soon(async () => assert.equal(opened.table.loading, false));
  const texts = (name: string): unknown[] =>
    opened.table.shown.map((row) => opened.table.allColumns.find((column) => column.name === name)?.textOf(row));
  return { ...opened, texts };
}

test('declared columns come first, without hidden and deleted ones', async () => {
  const { table } = await openStock();
  const labels = (): string[] => table.columns.map(({ label }) => label);
  assert.deepEqual(labels(), ['Name', 'Size', 'In stock', 'Value', 'Low', 'note']);
  assert.deepEqual(table.declare(), [{ column: 'note', set: { label: 'note', kind: 'text' } }]);
  table.fields = ['price', 'old', 'size'];
  assert.deepEqual(labels(), ['Name', 'Price', 'Size']);
  table.setWidth('price', 300);
  assert.equal(table.columns[1]?.widthPx, 300);
  table.close();
});

test('a declared column stays when its first value equals the name', async () => {
  const records = new Map<string, object>([['Bolt', {}]]);
  const { table, tell, texts } = await openStock(records, {
    columns: [{ field: 'kind', label: 'Kind', kind: 'text' }],
  });
  records.set('Bolt', { kind: 'Bolt' });
  tell('Bolt');
  await soon(async () => assert.deepEqual(texts('kind'), ['Bolt']));
  table.close();
});

test('formulas are sorted, filtered and searched by their results', async () => {
  const { table, texts } = await openStock();
  table.sortBy('value');
  assert.deepEqual(texts('value'), ['€1.20', '€3.60', '€9.00', '#VALUE!']);
  await table.schema.change([{ column: 'value', set: { formula: 'stock * 7' } }]);
  await soon(async () => assert.deepEqual(names(table), ['Glue', 'Tape', 'Bolt', 'Nail']));
  table.filterColumn('low', { kind: 'values', values: new Set(['true']) });
  assert.deepEqual(names(table), ['Glue', 'Tape']);
  await table.schema.change([{ column: 'low', set: { deleted: true } }]);
  assert.equal(table.shown.length, 4, 'the filter of a deleted column hides nothing');
  table.filter = '84';
  assert.deepEqual(names(table), ['Bolt']);
  table.close();
});

test('a link is sorted and searched by the linked title', async () => {
  const [first = '', second = ''] = [1, 2].map((byte) => spellRecordId(new Uint8Array(RANDOM_LETTERS).fill(byte)));
  const ids = new Map([
    [first, { bucket: 'b', key: 'Tape' }],
    [second, { bucket: 'b', key: 'Glue' }],
  ]);
  const records = new Map([...STOCK, ['Bolt', { with: first }], ['Nail', { with: second }]]);
  const { table, texts } = await openStock(records, { columns: [{ field: 'with', label: 'With', kind: 'link' }], ids });
  table.sortBy('with');
  await soon(async () => assert.deepEqual(texts('with'), ['Glue', 'Tape', '', '']));
  table.filter = 'glue';
  assert.deepEqual(names(table), ['Nail', 'Glue']);
  table.close();
});

test('groups follow the order of choices, and rows change groups', async () => {
  const records = new Map(STOCK);
  const { table, tell } = await openStock(records);
  table.groupBy = 'size';
  const groups = (): string[] =>
    table.groups.map(
      ({ label, from, count }) =>
        `${label}: ${names(table)
          .slice(from, from + count)
          .join()}`,
    );
  assert.deepEqual(groups(), ['small: Glue', 'large: Bolt,Nail', ': Tape']);
  records.set('Tape', { size: 'small' });
  tell('Tape');
  await soon(async () => assert.deepEqual(groups(), ['small: Glue,Tape', 'large: Bolt,Nail']));
  table.close();
});

test('a table that closes before its columns arrive reads none of its derived state', async (t) => {
  const ports = tablePorts(() => Promise.resolve({ rows: [], others: 0 }));
  const { promise, resolve } = Promise.withResolvers<TableSchema>();
  const table = new RecordTable({ ...ports, client: { ...ports.client, schema: () => promise } }, 'b');
  await setImmediate();
  table.close();
  // The session destroys the table's effect root next, after which Svelte warns of such a read.
  const columns = t.mock.getter(Object.getPrototypeOf(table.schema) as typeof table.schema, 'columns');
  resolve({ columns: [{ field: 'n', label: 'N', kind: 'number' }], views: [] });
  await table.schema.loaded;
  await setImmediate();
  assert.equal(columns.mock.callCount(), 0);
});

test('a late answer does not bring back a record that a later one has removed', async () => {
  const page = { rows: [{ key: 'Lamp', text: '{}', context: '', siblings: 1 }], others: 0 };
  const answers: ((answer: typeof page) => void)[] = [];
  const table = new RecordTable(
    tablePorts(({ only }) => (only === undefined ? Promise.resolve(page) : new Promise((done) => answers.push(done)))),
    'b',
  );
  await table.reload();
  const [first, second] = [table.refresh(['Lamp']), table.refresh(['Lamp'])];
  answers[1]!({ rows: [], others: 0 });
  await second;
  answers[0]!(page);
  await first;
  assert.deepEqual(table.rows, []);
});

test('a table counts the notes that conflicts create and that resolutions delete', async () => {
  const notes = new Set<string>();
  const ports = tablePorts(({ only, prefix = '' }) => {
    const files = only === undefined ? [...notes].filter((key) => key.startsWith(prefix)) : [];
    return Promise.resolve({ rows: [], others: files.length, files });
  });
  const table = new RecordTable(ports, 'b');
  await soon(async () => assert.equal(table.loading, false));
  for (const [key, exists, ...types] of [
    ['a.md', true, 'conflict'],
    ['b.md', true, 'put', 'conflict', 'resolved'],
    ['a.md', false, 'resolved'],
    ['b.md', false, 'delete'],
  ] as const) {
    if (exists) notes.add(key);
    else notes.delete(key);
    for (const type of types) ports.emit({ type, bucket: 'b', key, context: 'x' });
    await soon(async () => assert.equal(table.others, notes.size));
  }
  table.close();
});
