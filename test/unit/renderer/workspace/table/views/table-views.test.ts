/** Saved views against a fake member: saving, teammates' changes, and columns that change. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { ApiEvent, SchemaChange, TableSchema } from '../../../../../../main/contract/index.ts';
import { applyChanges } from '../../../../../../main/shared/columns/changes.ts';
import type { NoticeAction } from '../../../../../../renderer/ui/feedback/notices.ts';
import { soon } from '../../../../../cluster/harness/member-harness.ts';

const { RecordTable } = await import('../../../../../../renderer/workspace/table/record-table.svelte.ts');
const { FolderView } = await import('../../../../../../renderer/workspace/table/folder-view.svelte.ts');
const { TableViews } = await import('../../../../../../renderer/workspace/table/views/table-views.svelte.ts');
const { UndoStack } = await import('../../../../../../renderer/context/undo/undo-stack.svelte.ts');

const RECORDS = { a: { n: 3, place: 'B' }, b: { n: 1, place: 'A' }, c: { n: 9, place: 'A' } };
const SCHEMA: TableSchema = {
  columns: [
    { field: 'n', label: 'Stock', kind: 'number' },
    { field: 'place', label: 'Place', kind: 'text' },
  ],
  views: [
    {
      id: 'low',
      name: 'Low',
      layout: 'table',
      filters: [{ field: 'n', kind: 'numbers', from: null, to: 5 }],
      sort: { field: 'n', descending: false },
    },
  ],
};

async function setUp(context: TestContext, openView: string | null = 'low') {
  let schema = SCHEMA;
  const sent: (readonly SchemaChange[])[] = [];
  const notices: { readonly text: string; readonly action: NoticeAction | undefined }[] = [];
  const handlers = new Set<(event: ApiEvent) => void>();
  const stored = new Map<string, string>();
  const device = new FolderView('team', 'b', {
    getItem: (name) => stored.get(name) ?? null,
    setItem: (name, value) => void stored.set(name, value),
  });
  device.saveOpenView(openView);
  const rows = Object.entries(RECORDS).map(([key, values]) => ({
    key,
    text: JSON.stringify(values),
    context: 'c',
    siblings: 1,
  }));
  const table = new RecordTable(
    {
      client: {
        rows: () => Promise.resolve({ rows, others: 0 }),
        schema: () => Promise.resolve(schema),
        changeSchema({ changes }) {
          const applied = applyChanges(schema, changes);
          sent.push(changes);
          schema = applied.schema;
          return Promise.resolve({ ...schema, undo: applied.undo });
        },
        rowPlaces: () => Promise.resolve({ pages: [] }),
        moveRow: () => assert.fail(),
        appendRows: () => assert.fail(),
        recordIds: () => assert.fail(),
        resolveIds: () => assert.fail(),
      },
      clock: { nowMs: 0 },
      onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
      onReconnect: () => () => undefined,
    },
    'b',
  );
  context.after(() => table.close());
  const notify = (_tone: string, text: string, action?: NoticeAction): void => void notices.push({ text, action });
  const views = new TableViews(table, device, notify, new UndoStack(notify));
  views.sync();
  await soon(async () => assert.equal(table.loading, false));
  views.sync();
  const teammate = async (...changes: readonly SchemaChange[]): Promise<void> => {
    ({ schema } = applyChanges(schema, changes));
    for (const handler of handlers) handler({ type: 'schema', bucket: 'b' });
    await soon(async () => assert.deepEqual({ columns: table.schema.columns, views: table.schema.views }, schema));
    views.sync();
  };
  const shown = (): string => table.shown.map(({ key }) => key).join('');
  return { table, views, device, sent, notices, teammate, shown };
}

test('a view stores the arrangement, and opening it restores the arrangement', async (context) => {
  const { table, views, shown } = await setUp(context, null);
  table.filterColumn('place', { kind: 'values', values: new Set(['B', 'A']) });
  [table.groupBy, table.fields, table.order] = ['place', ['n'], { column: 'n', isDown: true }];
  await views.saveAs('Mine');
  const id = views.open?.id ?? assert.fail();
  views.show(null);
  assert.deepEqual([shown(), table.columns.length, table.isFiltered], ['abc', 3, false]);
  views.show(id);
  assert.deepEqual([shown(), table.columns.length, table.isFiltered, views.isChanged], ['cba', 2, true, false]);
});

test('a changed view can be reset, and saving sends only what changed', async (context) => {
  const { table, views, sent, shown } = await setUp(context);
  table.showAll();
  assert.deepEqual([shown(), views.isChanged], ['bac', true]);
  views.reset();
  assert.deepEqual([shown(), views.isChanged], ['ba', false]);
  table.groupBy = 'place';
  await views.save();
  assert.deepEqual([sent, views.isChanged], [[[{ view: 'low', set: { groupBy: 'place' } }]], false]);
});

test('the device remembers the open view, and keeps the sort order of “All” apart', async (context) => {
  const { views, device, shown } = await setUp(context);
  assert.equal(shown(), 'ba');
  device.saveSortOrder({ column: 'n', isDown: true });
  views.show(null);
  assert.deepEqual([shown(), device.settings.openView], ['abc', undefined]);
  const gone = await setUp(context, 'gone');
  assert.deepEqual([gone.shown(), gone.notices], ['abc', []]);
});

test('undo brings a deleted view back and opens it', async (context) => {
  const { views, notices, shown } = await setUp(context);
  await views.duplicate();
  assert.equal(views.open?.name, 'Low 2');
  await views.remove();
  assert.deepEqual([views.all.length, shown()], [1, 'abc']);
  notices[0]?.action?.onClick();
  await soon(async () => assert.deepEqual([views.open?.name, shown()], ['Low 2', 'ba']));
});

test('a teammate’s change appears, and unsaved changes stay', async (context) => {
  const { table, views, notices, teammate, shown } = await setUp(context);
  table.order = { column: 'n', isDown: true };
  await teammate({ view: 'low', set: { filters: [{ field: 'n', kind: 'numbers', from: 2, to: null }] } });
  assert.deepEqual([shown(), views.isChanged], ['ca', true]);
  await teammate({ view: 'low', remove: true });
  assert.deepEqual([shown(), views.open, notices[0]?.text], ['ca', undefined, 'The view “Low” no longer exists.']);
});

test('a filter is suspended while its column is deleted or has another kind', async (context) => {
  const { views, teammate, shown } = await setUp(context);
  const state = (): unknown[] => [shown(), views.suspended.length, views.isChanged];
  await teammate({ column: 'n', set: { label: 'Left', kind: 'count' } });
  assert.deepEqual(state(), ['ba', 0, false]);
  await teammate({ column: 'n', set: { deleted: true } });
  assert.deepEqual(state(), ['abc', 1, false]);
  await teammate({ column: 'n', set: { deleted: null, kind: 'date' } });
  assert.deepEqual(state(), ['bac', 1, false]);
  await teammate({ column: 'n', set: { kind: 'number' } });
  assert.deepEqual(state(), ['ba', 0, false]);
});
