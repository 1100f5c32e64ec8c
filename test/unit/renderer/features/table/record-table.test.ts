/** The state of a table against a fake member: paging, remote changes and filters. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, RecordPage } from '../../../../../main/contract/index.ts';
import { soon } from '../../../../cluster/member-harness.ts';
import { tablePorts, type Declarations } from './table-ports.ts';

const { RecordTable } = await import('../../../../../renderer/features/table/record-table.svelte.ts');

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

test('TB-1 a table loads in few pages and sorts in natural order', async () => {
  const { table, asked } = setUp(new Map(Array.from({ length: 2_500 }, (_, at) => [`Item ${at + 1}`, { n: at }])));
  await soon(async () => assert.equal(table.loading, false));
  assert.equal(asked.length, 4);
  assert.deepEqual([names(table).slice(0, 3), names(table).at(-1)], [['Item 1', 'Item 2', 'Item 3'], 'Item 2500']);
  table.filter = 'item 2400';
  assert.deepEqual(names(table), ['Item 2400', 'Item 2401'], 'a field says 2400 too');
  table.close();
});

test('TB-5 others’ changes stay in place, new rows are sorted', async () => {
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
  assert.deepEqual(asked.at(-1)?.only, ['a', 'c', 'd'], 'one question for all of them');
  table.close();
});

test('TB-13 the edited record stays visible until the editor closes', async () => {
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
  assert.deepEqual(names(table), ['b'], 'all was read anew');
  table.release();
  assert.deepEqual(names(table), []);
  table.close();
});

test('TB-13 filters combine, and edited rows stay visible', async () => {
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
    'what the other filters leave',
  );
  const [row] = table.shown;
  assert.ok(row !== undefined);
  table.showSaved([{ ...row, key: 'c', values: { room: 'Attic', n: 3 } }]);
  assert.deepEqual(names(table), ['c']);
  table.showAll();
  assert.deepEqual([names(table), table.isFiltered], [['a', 'b', 'c'], false]);
  table.close();
});
