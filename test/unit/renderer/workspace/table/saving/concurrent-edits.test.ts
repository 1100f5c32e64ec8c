/** Cells that are saved while others write in the same records, while writing is slow, and while it fails. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { rowFieldJson } from '../../../../../../renderer/workspace/editor/saving/field-change.ts';
import { openTable } from './open-table.ts';
import { undoableEditing, undoLast } from './undo-last.ts';

test('editing another cell of a slowly saving record overwrites no remote change', async () => {
  const { table, mark, ports, changeElsewhere, values } = await openTable({ a: { place: 'B12', n: 'x' } });
  const slow = Promise.withResolvers<undefined>();
  const editing = undoableEditing(table, mark, {
    ...ports,
    patch: (params) => slow.promise.then(() => ports.patch(params)),
  });
  await changeElsewhere('a', { n: 'theirs' });
  for (const [column, typed] of ['shelf', 'mine'].entries()) {
    mark.set(0, column + 1);
    editing.begin(typed);
    editing.commit();
  }
  slow.resolve(undefined);
  await soon(async () =>
    assert.deepEqual(values(), [
      { place: 'shelf', n: 'theirs' },
      { place: 'shelf', n: 'mine' },
    ]),
  );
  table.close();
});

test('the next cell of a record in conflict adds no version', async () => {
  const { table, mark, ports, changeElsewhere, values } = await openTable({ a: { place: 'B12', n: 'x' } });
  const slow = Promise.withResolvers<undefined>();
  const editing = undoableEditing(table, mark, {
    ...ports,
    patch: (params) => slow.promise.then(() => ports.patch(params)),
  });
  await changeElsewhere('a', { place: 'theirs' });
  for (const [column, typed] of ['shelf', 'mine'].entries()) {
    mark.set(0, column + 1);
    editing.begin(typed);
    editing.commit();
  }
  slow.resolve(undefined);
  await soon(async () =>
    assert.deepEqual(values(), [
      { place: 'theirs', n: 'x' },
      { place: 'shelf', n: 'mine' },
    ]),
  );
  table.close();
});

test('filling chosen cells keeps what others typed in the edited one', async () => {
  for (const last of [0, 1]) {
    const { table, mark, editing, changeElsewhere, values } = await openTable({
      a: { place: 'B12' },
      b: { place: 'C3' },
    });
    mark.set(0, 1);
    mark.set(last, 1, true);
    editing.begin('mine');
    await changeElsewhere('a', { place: 'theirs' });
    await table.refresh(['a']);
    await editing.commitToAll();
    await soon(async () =>
      assert.deepEqual(values(), [{ place: 'theirs' }, { place: 'mine' }, { place: last === 0 ? 'C3' : 'mine' }]),
    );
    table.close();
  }
});

test('an unsaved change survives any number of later changes', async () => {
  const many = Array.from({ length: 205 }, (_, at) => `r${String(at).padStart(3, '0')}`);
  const { table, mark, ports, values } = await openTable(
    Object.fromEntries(many.map((key) => [key, { place: 'old' }])),
  );
  let isGone = true;
  const editing = undoableEditing(table, mark, {
    ...ports,
    patch: (name) => (isGone ? Promise.reject(new Error('Ringleaf has stopped.')) : ports.patch(name)),
  });
  for (const at of many.keys()) {
    mark.set(at, 1);
    editing.begin('new');
    editing.commit();
  }
  await soon(async () => assert.equal(editing.failed, many.length));
  isGone = false;
  editing.retry();
  await soon(async () => assert.ok(values().every((value) => (value as { place: string }).place === 'new')));
  assert.equal(editing.failed, 0);
  table.close();
});

test('a newer edit supersedes a failed one', async () => {
  const { table, mark, editing, api, values } = await openTable({ a: { place: 'B12' } });
  mark.set(0, 1);
  api('a').failures.push({ code: 'STORE_READ_ONLY', message: 'The disk is full.' });
  for (const [at, typed] of ['Attic', 'Roof'].entries()) {
    editing.begin(typed);
    editing.commit();
    await soon(async () => assert.equal(api('a').writes.length, at + 1));
    await soon(async () => assert.equal(editing.isSettled, at === 1));
  }
  editing.retry();
  await soon(async () => assert.deepEqual([editing.isSettled, values()], [true, [{ place: 'Roof' }]]));
  table.close();
});

test('a bulk edit supersedes an unsaved cell', async () => {
  const full = { code: 'STORE_READ_ONLY', message: 'The disk is full.' };
  for (const isStillFull of [false, true]) {
    const { table, mark, editing, api, values, shown } = await openTable({
      a: { place: 'A' },
      b: { place: 'B' },
      c: { place: 'C' },
    });
    api('b').failures.push(full);
    mark.set(1, 1);
    editing.begin('Typed');
    editing.commit();
    await soon(async () => assert.equal(editing.failed, 1));
    if (isStillFull) for (const key of ['a', 'b', 'c']) api(key).failures.push(full);
    mark.set(0, 1);
    mark.set(2, 1, true);
    const filled = editing.clear();
    if (isStillFull) {
      await filled;
      assert.deepEqual(
        editing.unsavedChanges.map(({ seen }) => rowFieldJson(seen, 'place')),
        ['"A"', '"B"', '"C"'],
        'drafts must be based on the saved values',
      );
      editing.retry();
    }
    await soon(async () =>
      assert.deepEqual([values(), editing.isSettled], [[{ place: '' }, { place: '' }, { place: '' }], true]),
    );
    await undoLast(editing);
    assert.deepEqual(
      [values(), shown('place')],
      [
        [{ place: 'A' }, { place: 'B' }, { place: 'C' }],
        ['"A"', '"B"', '"C"'],
      ],
      'the saved values must be restored',
    );
    assert.equal(await undoLast(editing), undefined);
    table.close();
  }
});

test('a cell that fails after being changed again is superseded', async () => {
  const { table, mark, ports, values } = await openTable({ a: { place: 'A' }, b: { place: 'B' } });
  const first = Promise.withResolvers<never>();
  const reads = [first.promise];
  const editing = undoableEditing(table, mark, { ...ports, patch: (name) => reads.shift() ?? ports.patch(name) });
  mark.set(0, 1);
  editing.begin('Typed');
  editing.commit();
  mark.set(1, 1, true);
  const filled = editing.clear();
  first.reject(new Error('Ringleaf has stopped.'));
  await filled;
  assert.deepEqual([values(), editing.isSettled], [[{ place: '' }, { place: '' }], true]);
  await undoLast(editing);
  assert.deepEqual(values(), [{ place: 'A' }, { place: 'B' }]);
  table.close();
});

test('an early retry loses no cell', async () => {
  const { table, mark, ports, values } = await openTable({ a: { place: 'B12' }, b: { place: 'C3' } });
  const slow = Promise.withResolvers<never>();
  let isGone = true;
  const gone = (): Promise<never> => Promise.reject(new Error('Ringleaf has stopped.'));
  const editing = undoableEditing(table, mark, {
    ...ports,
    patch: (name) => (!isGone ? ports.patch(name) : name.key === 'a' ? gone() : slow.promise),
  });
  mark.set(0, 1);
  mark.set(1, 1, true);
  editing.begin('Attic');
  const filling = editing.commitToAll();
  await soon(async () => assert.equal(editing.failed, 1));
  editing.retry();
  slow.reject(new Error('Ringleaf has stopped.'));
  await filling;
  await soon(async () => assert.equal(editing.failed, 2));
  isGone = false;
  editing.retry();
  await soon(async () => assert.deepEqual(values(), [{ place: 'Attic' }, { place: 'Attic' }]));
  table.close();
});

test('a step that is undone early is reported once', async () => {
  const { table, mark, editing, values } = await openTable({ a: { place: 'B12' }, b: { place: 'C3' } });
  mark.set(0, 1);
  mark.set(1, 1, true);
  editing.begin('Attic');
  const told = await Promise.all([editing.commitToAll(), undoLast(editing)]);
  assert.deepEqual([told[0], told[1]?.text.endsWith('reverted.')], [null, true]);
  await soon(async () => assert.deepEqual(values(), [{ place: 'B12' }, { place: 'C3' }]));
  table.close();
});
