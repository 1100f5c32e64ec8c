/** Parsing cell input, and saving it alongside remote changes. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Api, Params, RecordPage } from '../../../../../../main/contract/index.ts';
import { parseCell } from '../../../../../../renderer/workspace/table/cell-edit.ts';
import { toTableRow, type TableRow } from '../../../../../../main/shared/table/rows.ts';
import { withMemberCalls } from '../../../member-calls.ts';
import { rowAfter, type FieldChange } from '../../../../../../renderer/workspace/editor/saving/field-change.ts';
import { FakeApi } from '../../conflicts/fake-api.ts';
import { sibling } from '../../conflicts/support.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { NO_JOBS, tablePorts } from '../table-ports.ts';
import { newWriter, undoableEditing, undoLast } from './undo-last.ts';

const { RecordTable } = await import('../../../../../../renderer/workspace/table/record-table.svelte.ts');
const { CellSelection } = await import('../../../../../../renderer/workspace/table/saving/cell-selection.svelte.ts');
const { EditStep } = await import('../../../../../../renderer/workspace/editor/saving/edit-step.ts');

const JSON_TYPE = { contentType: 'application/json' };
const RECORD =
  '{ "place":"B12",\r\n  "count": 1.50, "lent": false, "bought": "2026-03-02", "tags": ["a"], "note": null }';

const fields = toTableRow({ key: 'k', text: RECORD, context: 'c0', siblings: 1 })?.fields ?? assert.fail();

test('typed text keeps the kind of its cell', () => {
  const cases: readonly [
    typed: string,
    name: string,
    ofColumn: 'text' | 'number' | 'date' | 'boolean' | 'empty',
    string | RegExp,
  ][] = [
    ['12', 'place', 'text', '"12"'],
    ['Budget\vQ3', 'place', 'text', '"Budget Q3"'],
    [' 12 ', 'count', 'number', '12'],
    ['1,5', 'count', 'number', /point/],
    ['none', 'count', 'number', '"none"'],
    ['', 'count', 'number', 'null'],
    ['', 'place', 'text', '""'],
    ['y', 'lent', 'boolean', 'true'],
    ['perhaps', 'lent', 'boolean', /yes or no/],
    ['2026-12-01', 'bought', 'date', '"2026-12-01"'],
    ['1.12.2026', 'bought', 'date', '"2026-12-01"'],
    ['31.2.2026', 'bought', 'date', /Enter a date such as/],
    ['12', 'note', 'number', '12'],
    ['12', 'note', 'empty', '12'],
    ['007', 'new', 'empty', '"007"'],
  ];
  for (const [typed, name, ofColumn, expected] of cases) {
    const read = parseCell(typed, fields.get(name), ofColumn);
    if (typeof expected === 'string') assert.deepEqual(read, { written: expected }, `${typed} in ${name}`);
    else assert.match('fault' in read ? read.fault : '', expected);
  }
});

function setUp(text = RECORD) {
  const api = new FakeApi([sibling('ada:1', text, JSON_TYPE)]);
  const ports = withMemberCalls(api);
  const seen = toTableRow({ key: 'k', text, context: api.read.context, siblings: 1 }) ?? assert.fail();
  return { api, ports, seen };
}

async function saveField(ports: Pick<Api, 'patch'>, bucket: string, change: FieldChange) {
  let row: TableRow | undefined;
  const patch: Api['patch'] = (params) => ports.patch(params).then((result) => ((row = rowAfter('k', result)), result));
  await new EditStep(newWriter(bucket), { patch, followRecord: () => assert.fail() }, [
    { ...change, isTyped: true },
  ]).apply('redo');
  return { row: row ?? assert.fail() };
}

test('a cell changes one field of its record', async () => {
  const { api, ports, seen } = setUp();
  const { row } = await saveField(ports, 'b', { seen, column: 'place', written: '"Attic"' });
  assert.deepEqual(api.values(), [RECORD.replace('B12', 'Attic')]);
  assert.equal(row.text, api.values()[0]);
  await saveField(ports, 'b', { seen: row, column: 'place', written: '"Attic"' });
  assert.equal(api.writes.length, 1, 'an unchanged value must not be written');
});

test('a concurrent change of another field is merged', async () => {
  const { api, ports, seen } = setUp();
  await saveField(ports, 'b', { seen, column: 'lent', written: 'true' });
  const { row } = await saveField(ports, 'b', { seen, column: 'place', written: '"Attic"' });
  assert.deepEqual([api.values(), row.inConflict], [[RECORD.replace('B12', 'Attic').replace('false', 'true')], false]);
});

test('two changes of one field are a conflict', async () => {
  const { api, ports, seen } = setUp();
  await saveField(ports, 'b', { seen, column: 'place', written: '"Cellar"' });
  const { row } = await saveField(ports, 'b', { seen, column: 'place', written: '"Attic"' });
  assert.deepEqual(
    [api.values(), row.inConflict],
    [[RECORD.replace('B12', 'Cellar'), RECORD.replace('B12', 'Attic')], true],
  );
});

/** Opens a table of one record, with its first field as the active cell. */
async function openTable(text = '{"place":"B12","count":1}') {
  const { api, ports } = setUp(text);
  const row = (): RecordPage['rows'][number] => ({
    key: 'k',
    text: api.values()[0] ?? '',
    context: api.read.context,
    siblings: api.values().length,
  });
  const elsewhere = { isDeleted: false };
  const rows = (_: Params<'rows'>): Promise<RecordPage> =>
    Promise.resolve({ rows: elsewhere.isDeleted ? [] : [row()], others: 0 });
  const table = new RecordTable(tablePorts(rows), 'b');
  await soon(async () => assert.equal(table.loading, false));
  const mark = new CellSelection(table);
  mark.set(0, 1);
  const editing = undoableEditing(table, mark, { patch: (params) => ports.patch(params), jobs: NO_JOBS });
  const placeTo = (place: string, ...others: TableRow[]) => {
    return [table.rows[0] ?? assert.fail(), ...others].map((seen) => ({
      seen,
      column: 'place',
      written: JSON.stringify(place),
    }));
  };
  return { api, table, mark, elsewhere, placeTo, editing };
}

test('a new column moves neither the active cell nor its input', async () => {
  const repeating = '{"name":"k","place":"B12","count":1}';
  for (const isEditing of [true, false]) {
    const { api, table, mark, editing } = await openTable(repeating);
    assert.deepEqual(
      table.columns.map(({ name }) => name),
      ['', 'place', 'count'],
      'a column that repeats the names is hidden',
    );
    if (isEditing) editing.begin('Attic');
    table.showSaved([toTableRow({ key: 'l', text: '{"name":"Another"}', context: 'x', siblings: 1 }) ?? assert.fail()]);
    assert.deepEqual([table.columns[mark.column]?.name, table.columns.length], ['place', 4]);
    if (!isEditing) editing.begin('Attic');
    editing.commit();
    await soon(async () => assert.deepEqual(api.values(), [repeating.replace('B12', 'Attic')]));
    table.close();
  }
});

test('a visible column stays when its values come to equal the record names', async () => {
  const { table, mark } = await openTable('{"place":"B12","count":1}');
  table.showSaved([
    toTableRow({ key: 'k', text: '{"place":"k","count":1}', context: 'x', siblings: 1 }) ?? assert.fail(),
  ]);
  assert.equal(table.columns[mark.column]?.name, 'place');
  table.close();
});

test('a cell shows its change at once', async () => {
  const { api, table, mark, editing } = await openTable();
  assert.equal(editing.begin('Attic'), 'editing');
  assert.equal(editing.commit(), true);
  assert.equal(table.rows[0]?.fields.get('place')?.text, 'Attic');
  mark.step(0, 1);
  editing.begin('7');
  editing.commit();
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"Attic","count":7}']));
  table.close();
});

test('a cell is saved although its record was deleted meanwhile', async () => {
  const { api, table, mark, editing, elsewhere } = await openTable();
  editing.begin('Attic');
  elsewhere.isDeleted = true;
  await table.refresh(['k']);
  assert.equal(mark.row?.key, 'k', 'the active cell must not move');
  assert.equal(editing.commit(), true);
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"Attic","count":1}']));
  assert.equal(mark.row?.key, 'k');
  table.close();
});

test('undo takes back one’s own change only', async () => {
  const { api, table, editing } = await openTable();
  editing.begin('Attic');
  editing.commit();
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"Attic","count":1}']));
  assert.equal(await undoLast(editing), null);
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"B12","count":1}']));
  editing.begin('Attic');
  editing.commit();
  await soon(async () => assert.equal(api.writes.length, 3));
  await api.put({
    bucket: 'b',
    key: 'k',
    value: '{"place":"Roof","count":1}',
    encoding: 'utf8',
    contentType: 'application/json',
    context: api.read.context,
  });
  assert.match((await undoLast(editing))?.text ?? '', /has changed in the meantime/);
  assert.deepEqual(api.values(), ['{"place":"Roof","count":1}']);
  assert.equal(await undoLast(editing), undefined);
  table.close();
});

test('many cells are one step, even if some are skipped', async () => {
  const { api, table, editing, placeTo } = await openTable();
  editing.begin('Attic');
  editing.commit();
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"Attic","count":1}']));
  const changedSince = toTableRow({ key: 'l', text: '{"place":"Attic"}', context: 'x', siblings: 1 }) ?? assert.fail();
  const bulk = (await editing.run(placeTo('Roof', changedSince)))?.step;
  assert.ok(bulk instanceof EditStep);
  assert.deepEqual(
    [bulk.keysOf('saved'), bulk.keysOf('skipped'), api.values()],
    [['k'], ['l'], ['{"place":"Roof","count":1}']],
  );
  assert.deepEqual(await undoLast(editing), { tone: 'success', text: '1 cell reverted.' });
  assert.deepEqual(api.values(), ['{"place":"Attic","count":1}']);
  assert.equal(await editing.undoStep(bulk), null, 'a step must not be undone twice');
  table.close();
});

test('rapid undos run in order', async () => {
  const { api, table, mark, editing, placeTo } = await openTable();
  editing.begin('Attic');
  editing.commit();
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"Attic","count":1}']));
  await editing.run(placeTo('Roof'));
  mark.set(0, 1);
  editing.begin('Cellar');
  editing.commit();
  const told = await Promise.all([undoLast(editing), undoLast(editing), undoLast(editing)]);
  assert.deepEqual(
    told.map((one) => one?.text),
    [undefined, undefined, undefined],
  );
  await soon(async () => assert.deepEqual(api.values(), ['{"place":"B12","count":1}']));
  table.close();
});

test('an unsaved change is reported and can be repeated', async () => {
  const { api, table, editing } = await openTable();
  api.failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  editing.begin('Attic');
  editing.commit();
  await soon(async () => assert.deepEqual([editing.failed, editing.error], [1, 'The disk is full.']));
  editing.retry();
  await soon(async () => assert.deepEqual([editing.failed, api.values()], [0, ['{"place":"Attic","count":1}']]));
  table.close();
});
