/** Creating records from a table. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FakeApi } from '../../conflicts/fake-api.ts';
import { reading } from '../../conflicts/support.ts';
import type { Client } from '../../../../../../renderer/client/client.ts';
import type { RecordTable } from '../../../../../../renderer/workspace/table/record-table.svelte.ts';
import { toTableRow, type TableRow } from '../../../../../../main/shared/table/rows.ts';
import { openTable } from './open-table.ts';

const { addRecords, CreatedRecords, cellsBeyond, planRecords } =
  await import('../../../../../../renderer/workspace/table/saving/new-record.ts');
const { NewRowState } = await import('../../../../../../renderer/workspace/table/saving/new-row.svelte.ts');

test('a new record gets the fields of its neighbours', async () => {
  const { table, values, api } = await openTable({
    'Lamp 1': { Item: 'Lamp 1', place: 'B12', count: 3 },
    'Lamp 2': { Item: 'Lamp 2', place: 'B14', count: 4 },
  });
  const written = new Map<string, string>();
  const ports = {
    read: ({ key }: { readonly key: string }) =>
      Promise.resolve(key === 'Lamp 2' ? api(key).read : { ...reading([]), context: '' }),
    put: ({ key, value }: { readonly key: string; readonly value: string }) => (
      written.set(key, value),
      Promise.resolve({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false })
    ),
  };
  const { rows, errors } = await addRecords(
    ports,
    table,
    planRecords(table, [[' Lamp 3 '], ['Lamp 4', 'Attic', '7', 'beyond'], ['']]),
  );
  assert.deepEqual([rows.length, errors], [2, []]);
  const unlisted = await addRecords(ports, table, { records: [{ key: 'Lamp 2', text: '{}' }], errors: [] });
  assert.deepEqual(unlisted.errors, ['“Lamp 2” already exists.']);
  assert.equal(JSON.parse(planRecords(table, [['Lamp 2']]).records[0]!.text).Item, 'Lamp 2');
  assert.deepEqual(
    [...written].map(([key, value]) => [key, JSON.parse(value)]),
    [
      ['Lamp 3', { Item: 'Lamp 3', place: '', count: null }],
      ['Lamp 4', { Item: 'Lamp 4', place: 'Attic', count: 7 }],
    ],
  );
  assert.deepEqual([table.shown.map(({ key }) => key), values().length], [['Lamp 1', 'Lamp 2', 'Lamp 3', 'Lamp 4'], 2]);
  table.close();
});

test('pasted rows with the same name create no siblings', async () => {
  const { table } = await openTable({ 'Lamp 1': { place: 'B12' } });
  const written: string[] = [];
  const ports = {
    read: () => Promise.resolve({ ...reading([]), context: '' }),
    put: ({ value }: { readonly value: string }) => (
      written.push(value),
      Promise.resolve({ context: 'c', acks: 1, needed: 1, copies: [], siblings: 1, hereOnly: false })
    ),
  };
  const { rows, errors } = await addRecords(
    ports,
    table,
    planRecords(table, [
      ['Lamp 2', 'B14'],
      [' Lamp 2', 'B15'],
    ]),
  );
  assert.deepEqual(
    [new Set(rows.map(({ key }) => key)).size, errors, written.map((text) => JSON.parse(text) as unknown)],
    [2, [], [{ place: 'B14' }, { place: 'B15' }]],
  );
  table.close();
});

test('a typed name gets a hidden suffix if an imported row looks the same', async () => {
  const { table } = await openTable({ 'Tube 26/28': { n: 1 }, 'Bell.json': { n: 2 } });
  const { records } = planRecords(table, [['Tube 26/28'], ['Bell'], ['Tyre 26/28']]);
  assert.deepEqual(
    records.map(({ key }) => key.replace(/~[\da-f]{12}$/, '~')),
    ['Tube 26\u221528 ~', 'Bell ~', 'Tyre 26\u221528'],
  );
  table.close();
});

test('rows wider than the table need confirmation', async () => {
  const { table } = await openTable({ a: { place: 'A', count: 1 } });
  const added: string[] = [];
  const row = new NewRowState({
    add: (block) => (added.push(...block.map(([name = '']) => name)), Promise.resolve(null)),
    beyond: (block) => cellsBeyond(table, block),
  });
  await row.paste([
    ['Drill', 'Cellar', '3', 'broken since May', '2026-05-02'],
    ['Saw', 'Attic', '1', 'lent to Bo', ''],
  ]);
  await row.paste([['Axe', 'Attic', '1', 'new'], ['Hoe']]);
  await row.paste([['Nail', 'Cellar', '90', ''], ['Bolt']]);
  assert.deepEqual([added, row.toConfirm?.beyond], [['Nail', 'Bolt'], 4]);
  await row.accept();
  assert.deepEqual([added.slice(2), row.toConfirm], [['Drill', 'Saw', 'Axe', 'Hoe'], null]);
  table.close();
});

test('rows that are pasted while others are added wait for them', async () => {
  const slow = Promise.withResolvers<null>();
  const answers: Promise<string | null>[] = [
    slow.promise,
    Promise.resolve('“c” already exists.'),
    Promise.resolve(null),
  ];
  const added: string[] = [];
  const row = new NewRowState({
    add: (block) => (
      added.push(...block.map(([name = '']) => name)),
      answers.shift() ?? assert.fail('a repeated Enter must be ignored')
    ),
    beyond: () => 0,
  });
  const pasted = [row.paste([['a'], ['b']]), row.paste([['c'], ['d']])];
  row.name = 'e';
  const named = [row.create(), row.create()];
  row.name = 'ef';
  slow.resolve(null);
  await Promise.all([...pasted, ...named]);
  assert.deepEqual([added, row.error, row.name], [['a', 'b', 'c', 'd', 'e'], '“c” already exists.', 'f']);
});

const AS_BEGUN = '{"count":null}';

/** Creates the record `k`, then writes to it. */
async function begun(...later: readonly string[]) {
  const api = new FakeApi([]);
  const put = (value: string) =>
    api.put({
      bucket: 'b',
      key: 'k',
      value,
      encoding: 'utf8',
      contentType: 'application/json',
      context: api.read.context,
    });
  const { context } = await put(AS_BEGUN);
  const row = toTableRow({ key: 'k', text: AS_BEGUN, context, siblings: 1 }) ?? assert.fail();
  for (const value of later) await put(value);
  const taken: string[] = [];
  const table = {
    bucket: 'b',
    refresh: () => Promise.resolve(),
    showSaved: (rows: readonly TableRow[]) => taken.push(...rows.map(({ key }) => key)),
  };
  const ports = { client: api as unknown as Client, read: api.get, put: api.put };
  return { api, taken, step: new CreatedRecords(ports, table as unknown as RecordTable, [row]) };
}

test('undo deletes a new record unless it has changed', async () => {
  for (const [last, values, words] of [
    [AS_BEGUN, [null], undefined],
    ['{"count":6}', ['{"count":6}'], 'Couldn’t remove k. The row has been edited in the meantime.'],
  ] as const) {
    const { api, step } = await begun('{"count":5}', last);
    assert.deepEqual([(await step.undo())?.text, api.values()], [words, values]);
    await step.redo();
    assert.deepEqual(api.values(), [last], 'redo must not recreate a record that was kept');
  }
});

test('redo creates an undone record again', async () => {
  const { api, step, taken } = await begun();
  await step.undo();
  assert.deepEqual([await step.redo(), api.values(), taken], [null, [AS_BEGUN], ['k']]);
  await step.undo();
  assert.deepEqual(api.values(), [null]);
  await api.put({
    bucket: 'b',
    key: 'k',
    value: '{"count":9}',
    encoding: 'utf8',
    contentType: 'application/json',
    context: api.read.context,
  });
  assert.deepEqual(
    [await step.redo(), api.values()],
    [{ tone: 'info', text: '“k” already exists.' }, ['{"count":9}']],
    "redo must not overwrite another user's record",
  );
});
