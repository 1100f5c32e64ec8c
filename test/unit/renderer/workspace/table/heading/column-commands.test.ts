/** The commands of a table's headings and their undo, against a fake member. */
import '../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec } from '../../../../../../main/contract/index.ts';
import { ALL_VIEW } from '../../../../../../main/shared/table/colour-rules.ts';
import { BY_NAME, MANUAL_ORDER } from '../../../../../../main/shared/table/rows.ts';
import type { StepNotice } from '../../../../../../renderer/workspace/table/saving/cell-editing.svelte.ts';
import { openTable } from '../saving/open-table.ts';
import { undoLast, redoLast } from '../saving/undo-last.ts';

const { ColumnCommands } = await import('../../../../../../renderer/workspace/table/heading/column-commands.svelte.ts');
const { ColumnDraft } = await import('../../../../../../renderer/workspace/table/heading/column-draft.svelte.ts');

async function setUp(record: object = { a: 1, b: 'x', c: true }) {
  const { table, editing, mark } = await openTable({ one: record });
  const notices: (StepNotice | null)[] = [];
  const commands = new ColumnCommands(
    { table, editing, selection: mark },
    async (notice) => void notices.push(await notice),
  );
  return {
    table,
    editing,
    commands,
    labels: (): string[] => table.columns.slice(1).map(({ label }) => label),
    specOf: (name: string): ColumnSpec => commands.specs.find(({ field }) => field === name) ?? assert.fail(name),
    /** Presses Undo in the notice of an earlier change. */
    undoNotice: (at: number) => editing.undoStep(notices[at]?.step ?? assert.fail('no step')),
  };
}

test('undoing the only change leaves the folder undeclared, and redo repeats it', async () => {
  const { table, editing, commands, labels } = await setUp();
  await commands.add({ field: 'n', label: 'New', kind: 'date' }, 'a');
  assert.deepEqual(labels(), ['a', 'New', 'b', 'c']);
  await undoLast(editing);
  assert.deepEqual([labels(), table.schema.columns], [['a', 'b', 'c'], []]);
  await redoLast(editing);
  assert.deepEqual(labels(), ['a', 'New', 'b', 'c']);
});

test('an undo keeps later changes, and does not overwrite one of the same setting', async () => {
  const { table, commands, labels, specOf, undoNotice } = await setUp();
  await commands.edit(specOf('a'), { ...specOf('a'), label: 'First' });
  await commands.edit(specOf('b'), { ...specOf('b'), label: 'Second' });
  await table.schema.change([{ column: 'a', set: { kind: 'count' } }]);
  await undoNotice(0);
  assert.deepEqual([labels(), specOf('a').kind], [['a', 'Second', 'c'], 'count']);
  await table.schema.change([{ column: 'b', set: { label: 'Theirs' } }]);
  assert.match((await undoNotice(1))?.text ?? '', /has changed in the meantime/);
  assert.deepEqual(labels(), ['a', 'Theirs', 'c']);
});

test('a move skips hidden columns and stops at the edges', async () => {
  const { commands, labels, specOf } = await setUp({ a: 1, b: 2, c: 3, nested: { x: 1 } });
  await commands.hide('b');
  await commands.move('a', 2);
  assert.deepEqual(labels(), ['c', 'a', 'nested']);
  assert.deepEqual([await commands.move('c', 0), await commands.move('nested', 4)], [false, false]);
  await commands.move('nested', 1);
  await commands.restore(specOf('b'));
  assert.deepEqual(labels(), ['nested', 'b', 'c', 'a']);
});

test('while a view has chosen columns, hiding and moving change only its choice', async () => {
  const { table, editing, commands, labels, specOf } = await setUp();
  table.fields = ['a', 'b'];
  await commands.move('b', 1);
  await commands.hide('a');
  await commands.restore(specOf('c'));
  assert.deepEqual([labels(), table.schema.columns], [['b', 'c'], []]);
  await undoLast(editing);
  await undoLast(editing);
  assert.deepEqual(table.fields, ['b', 'a']);
  table.fields = null;
  await undoLast(editing);
  assert.equal(table.fields, null, 'the user has left the view');
});

test('a deleted column frees its label, but not its field', async () => {
  const { table, commands, labels, specOf } = await setUp();
  const draft = (): InstanceType<typeof ColumnDraft> =>
    Object.assign(new ColumnDraft(table, commands.specs), { label: ' b ' });
  assert.match(draft().labelError ?? '', /already/);
  await commands.delete(specOf('b'));
  assert.deepEqual([labels(), table.rows[0]?.values['b']], [['a', 'c'], 'x']);
  assert.deepEqual([draft().labelError, draft().spec], [null, { field: 'b 2', label: 'b', kind: 'text' }]);
});

test('after its sort column is deleted, a saved view has the order that teammates see', async () => {
  for (const [view, expected] of [
    [ALL_VIEW, MANUAL_ORDER],
    ['low', BY_NAME],
  ] as const) {
    const { table, commands, specOf } = await setUp();
    await table.schema.change([{ view, set: { name: 'View', sort: { field: 'a', descending: false } } }]);
    [table.colours.view, table.order] = [view, { column: 'a', isDown: false }];
    await commands.delete(specOf('a'));
    assert.deepEqual(table.order, expected, view);
  }
});
