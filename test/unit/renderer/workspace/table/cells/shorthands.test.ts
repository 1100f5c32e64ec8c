import assert from 'node:assert/strict';
import { test } from 'node:test';
import { today } from '../../../../../../renderer/content/forms/today.ts';
import { declaredTable } from './declared-table.ts';
import { undoLast } from '../saving/undo-last.ts';

const { planChanges } = await import('../../../../../../renderer/workspace/table/bulk-edit.ts');

async function stock() {
  const columns = (['count', 'number', 'date'] as const).map((kind) => ({ field: kind, kind }));
  const opened = await declaredTable(columns, { a: { count: 10, number: 0.1, date: '2020-01-01T14:30' }, b: {} });
  const type = async (column: number, text: string) => {
    opened.mark.set(0, column);
    opened.editing.begin(text);
    opened.editing.commit();
    await opened.settled();
    return Object.values(opened.stored('a'))[column - 1];
  };
  return { ...opened, type };
}

test('a typed movement adds to a count that a teammate has changed', async () => {
  const { type, set, editing, stored, settled } = await stock();
  set('a', 'count', '20');
  assert.deepEqual([await type(1, '+5'), await type(1, '-2'), await type(1, '=-3')], [25, 23, -3]);
  assert.equal(await type(1, '-3'), -6);
  editing.begin();
  editing.typed = '-7';
  editing.commit();
  await settled();
  assert.equal(stored('a')['count'], -7, 'correcting a negative count sets it');
});

test('a sum is computed, and is a movement if it starts with the count', async () => {
  const { type, set } = await stock();
  assert.equal(await type(1, '1+2'), 3);
  set('a', 'count', '20');
  assert.deepEqual([await type(1, '3+5'), await type(1, '25 - 30'), await type(1, '-5+1')], [25, -5, -4]);
  assert.deepEqual([await type(2, '0.3-0.1'), await type(2, '1-2-3')], [0.2, '1-2-3']);
});

test('a number adds or stays negative, and a date keeps its time', async () => {
  const { type } = await stock();
  assert.deepEqual([await type(2, '+0.2'), await type(2, '-5')], [0.3, -5]);
  assert.equal(await type(3, 'tomorrow'), `${today(1)}T14:30`);
});

test('pasted cells are plain values', async () => {
  const { editing, stored } = await stock();
  await editing.changeMany(planChanges(editing.pasted([['-5', '+5', 'tomorrow']]).targets));
  assert.deepEqual(stored('a'), { count: -5, number: 5, date: 'tomorrow' });
});

test('a movement typed into several counts is one undo step', async () => {
  const { mark, editing, stored, settled } = await declaredTable([{ field: 'n', kind: 'count' }], {
    a: { n: 1 },
    b: { n: 2 },
  });
  editing.begin('+5');
  mark.selectAll();
  await editing.commitToAll();
  await settled();
  assert.deepEqual([stored('a'), stored('b')], [{ n: 6 }, { n: 7 }]);
  await undoLast(editing);
  assert.deepEqual([stored('a'), stored('b')], [{ n: 1 }, { n: 2 }]);
});

test('a typed movement counts once if its draft is resumed too', async () => {
  const { editing, newEditing, stored, settled } = await stock();
  editing.begin('+5');
  const draft = editing.unsavedChanges;
  editing.commit();
  await settled();
  const next = newEditing();
  await next.resume(draft);
  await settled(next);
  assert.equal(stored('a')['count'], 15);
});
