/** A row that is edited on its page and in the table of the same window. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../../../../../main/contract/index.ts';
import { withField } from '../../../../../../main/shared/fields/record.ts';
import { withMemberCalls } from '../../../member-calls.ts';
import { sibling } from '../../conflicts/support.ts';
import { NAME, open, settle } from '../../editor/open-entry.ts';
import { tablePorts } from '../table-ports.ts';

const { CountChanges } = await import('../../../../../../renderer/workspace/editor/forms/columns/count-changes.ts');
const { TableSession } = await import('../../../../../../renderer/workspace/table/saving/table-session.svelte.ts');

const [PLACE, STOCK] = [1, 2];

async function openBoth(context: TestContext) {
  const page = await open(context, {
    there: [sibling('ada:1', '{"place": "B12", "stock": 5}', { contentType: 'application/json' })],
  });
  const { app, api, entry, drafts, after, tell } = page;
  const rows = async () => ({
    rows: [
      { key: NAME.key, text: api.values().at(-1) ?? '', context: api.read.context, siblings: api.values().length },
    ],
    others: 0,
  });
  const columns = [
    { field: 'place', label: 'Place', kind: 'text' },
    { field: 'stock', label: 'Stock', kind: 'count' },
  ] as const;
  const member = withMemberCalls({ get: app.client.get, put: app.client.put });
  const patch = ({ add: [addition] = [], ...params }: Params<'patch'>) => {
    if (addition === undefined) return member.patch(params);
    const { stock } = JSON.parse(api.values()[0] ?? '') as { stock: number };
    return member.patch({ ...params, fields: [{ field: 'stock', to: String(stock + Number(addition.amount)) }] });
  };
  Object.assign(app.client, tablePorts(rows, { columns }).client, { patch });
  Object.assign(app, { clock: { nowMs: 0 }, unsavedTyping: { add: () => () => undefined } });
  const { table, selection, editing } = TableSession.open(app, NAME.bucket, {
    look: {},
    onUnsaved: () => undefined,
    onLateResult: () => undefined,
    page: new EventTarget(),
    storage: drafts,
  });
  await settle();
  return {
    ...page,
    selection,
    editing,
    cell: (field: string) => table.rows[0]?.values[field],
    onPage: (field: string, value: unknown) => {
      entry.edit(withField(entry.text, field, JSON.stringify(value)), field, true);
      return settle();
    },
    inGrid: (column: number, typed: string) => {
      selection.set(0, column);
      editing.begin(typed);
      editing.commit();
      return settle();
    },
    /** Checks that the member, the page and the table end with this one version. */
    assertAll: async (expected: object) => {
      for (let round = 0; round < 3; round += 1) await tell().then(() => after(2_000));
      const stored = api.values().map((value) => JSON.parse(value ?? '') as unknown);
      assert.deepEqual([stored, JSON.parse(entry.text), table.rows[0]?.values], [[expected], expected, expected]);
      assert.deepEqual([entry.remoteVersion, entry.dirty, editing.isSettled], [null, false, true]);
    },
  };
}

test('a cell that is edited right after its field on the page replaces it, and both edits are undone', async (context) => {
  const { app, onPage, inGrid, assertAll } = await openBoth(context);
  await onPage('place', 'Attic');
  await inGrid(PLACE, 'Cellar');
  await assertAll({ place: 'Cellar', stock: 5 });
  await app.undo.undoLast();
  await assertAll({ place: 'Attic', stock: 5 });
  await app.undo.undoLast();
  await assertAll({ place: 'B12', stock: 5 });
});

test('the table shows what is typed on the page until it is saved or reverted', async (context) => {
  const { onPage, cell } = await openBoth(context);
  await onPage('place', 'Attic');
  assert.equal(cell('place'), 'Attic');
  await onPage('place', 'B12');
  assert.equal(cell('place'), 'B12');
});

test('the last edit wins while saves are slow, in either order', async (context) => {
  const { onPage, inGrid, holdWrites, after, cell, assertAll } = await openBoth(context);
  let release = holdWrites();
  await inGrid(PLACE, 'Cellar');
  await inGrid(PLACE, 'Shed');
  await onPage('place', 'Attic');
  assert.equal(cell('place'), 'Attic');
  await after(1_000);
  await release();
  await assertAll({ place: 'Attic', stock: 5 });

  release = holdWrites();
  await onPage('place', 'Hall');
  await after(1_000);
  await onPage('place', 'Hall 2');
  await inGrid(PLACE, 'Yard');
  await release();
  await assertAll({ place: 'Yard', stock: 5 });
});

test("undoing a cell restores the page's edit, not an earlier cell that was still being saved", async (context) => {
  const { app, onPage, inGrid, holdWrites, assertAll } = await openBoth(context);
  const release = holdWrites();
  await inGrid(PLACE, 'Cellar');
  await onPage('place', 'Attic');
  await inGrid(PLACE, 'Shed');
  await release();
  await assertAll({ place: 'Shed', stock: 5 });
  await app.undo.undoLast();
  await assertAll({ place: 'Attic', stock: 5 });
});

test('a cell replaces a field that the page cannot save yet', async (context) => {
  const { entry, onPage, inGrid, assertAll } = await openBoth(context);
  await onPage('place', 'Attic');
  entry.invalidReason = 'Another field is invalid.';
  await inGrid(PLACE, 'Cellar');
  entry.invalidReason = null;
  await assertAll({ place: 'Cellar', stock: 5 });
});

test('an edit on the page replaces a cell that failed to save', async (context) => {
  const { api, editing, onPage, inGrid, after, assertAll } = await openBoth(context);
  api.failures = [{ code: 'ENGINE_UNREACHABLE', message: 'Stopped.' }];
  await inGrid(PLACE, 'Cellar');
  await onPage('place', 'Attic');
  await after(1_000);
  editing.retry();
  await assertAll({ place: 'Attic', stock: 5 });
});

test('a cell that stayed open during an edit on the page replaces that edit', async (context) => {
  const { selection, editing, onPage, after, assertAll } = await openBoth(context);
  selection.set(0, PLACE);
  editing.begin('Cellar');
  await onPage('place', 'Attic');
  await after(1_000);
  editing.commit();
  await assertAll({ place: 'Cellar', stock: 5 });
});

test('movements and stocktakings keep their order', async (context) => {
  const { app, entry, onPage, inGrid, holdWrites, assertAll } = await openBoth(context);
  await onPage('stock', 20);
  await inGrid(STOCK, '+1');
  await assertAll({ place: 'B12', stock: 21 });

  const release = holdWrites();
  void new CountChanges(app, entry).add({ field: 'stock', label: 'Stock' }, '-1');
  await inGrid(STOCK, '50');
  await release();
  await assertAll({ place: 'B12', stock: 50 });
});

test("a teammate's change of the open cell still becomes a conflict", async (context) => {
  const { api, selection, editing, theirs } = await openBoth(context);
  selection.set(0, PLACE);
  editing.begin('Cellar');
  await theirs('{"place": "Attic", "stock": 5}', 'application/json');
  editing.commit();
  await settle();
  assert.equal(api.values().length, 2);
});
