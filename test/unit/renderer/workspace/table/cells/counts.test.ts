import assert from 'node:assert/strict';
import { test } from 'node:test';
import { soon } from '../../../../../cluster/harness/member-harness.ts';
import { declaredTable } from './declared-table.ts';
import { undoLast, redoLast } from '../saving/undo-last.ts';

const { CallError } = await import('../../../../../../renderer/client/client.ts');
const { CELLS_FORMAT } = await import('../../../../../../renderer/workspace/editor/saving/cell-drafts.ts');

async function stock(n: unknown = 10) {
  const opened = await declaredTable([{ field: 'n', kind: 'count' }], { bolt: { n } });
  const { table, stored, member, editing } = opened;
  /** The shown count and the stored one. */
  const counts = (): unknown[] => [table.shown[0]?.values['n'], stored('bolt')['n']];
  const takeWithLostAnswer = async (): Promise<void> => {
    member.answer = () => Promise.reject(new Error('No answer.'));
    editing.addToCount(-1);
    await soon(async () => assert.equal(editing.failed, 1));
    member.answer = () => Promise.resolve();
  };
  return { ...opened, counts, takeWithLostAnswer };
}

test('quick presses show at once, and not twice if the record arrives before the answer', async () => {
  const { editing, table, member, counts, settled } = await stock();
  const answer = Promise.withResolvers<void>();
  member.answer = () => answer.promise;
  for (const amount of [-1, -1, -1, 1]) editing.addToCount(amount);
  assert.equal(counts()[0], 8);
  await soon(async () => assert.equal(counts()[1], 9));
  await table.refresh(['bolt']);
  assert.deepEqual(counts(), [8, 9]);
  answer.resolve();
  await settled();
  assert.deepEqual(counts(), [8, 8]);
});

test('an addition whose answer is lost is reported, and its retry counts once', async () => {
  const { editing, counts, settled, takeWithLostAnswer } = await stock();
  await takeWithLostAnswer();
  assert.equal(editing.error, 'No answer.');
  editing.addToCount(-1);
  await soon(async () => assert.deepEqual([counts(), editing.failed], [[8, 8], 1]));
  editing.retry();
  await settled();
  assert.deepEqual(counts(), [8, 8]);
});

test('the next window completes the additions of a closed one, once each', async () => {
  const { editing, newEditing, member, counts, settled, takeWithLostAnswer } = await stock();
  await takeWithLostAnswer();
  member.refusal = new Error('Stopped.');
  editing.addToCount(-1);
  await soon(async () => assert.equal(editing.failed, 2));
  const [draft = ''] = CELLS_FORMAT.encode(editing.unsavedChanges);
  member.refusal = undefined;
  const next = newEditing();
  await next.resume(CELLS_FORMAT.decode(JSON.parse(draft)) ?? []);
  await settled(next);
  assert.deepEqual(counts(), [8, 8]);
});

test('undo and redo keep what a teammate has added, also after a lost answer', async () => {
  const { editing, set, counts, takeWithLostAnswer } = await stock();
  await takeWithLostAnswer();
  set('bolt', 'n', '29');
  await undoLast(editing);
  assert.deepEqual([counts(), editing.failed], [[30, 30], 0]);
  await redoLast(editing);
  assert.deepEqual(counts(), [29, 29]);
});

test('a typed number replaces an addition that was not saved', async () => {
  const { editing, member, counts, settled } = await stock();
  member.refusal = new Error('Stopped.');
  editing.addToCount(-1);
  await soon(async () => assert.equal(editing.failed, 1));
  member.refusal = undefined;
  editing.begin('20');
  editing.commit();
  editing.retry();
  await settled();
  assert.deepEqual(counts(), [20, 20]);
});

test('a number typed during an addition is based on that addition', async () => {
  const { editing, member, counts, settled } = await stock();
  editing.addToCount(-1);
  editing.begin('50');
  await soon(async () => assert.deepEqual([counts()[1], editing.editedCell?.row.context], [9, '{"n":9}']));
  editing.commit();
  await settled();
  assert.deepEqual(member.contexts, ['{"n":9}']);
});

test('a refused addition is taken back with its reason, and leaves nothing to undo', async () => {
  const { editing, member, notices, counts } = await stock();
  member.refusal = new CallError('NEEDS_UPDATE', 'Update Ringleaf on Workshop.');
  editing.addToCount(-1);
  await soon(async () => assert.deepEqual([counts(), notices], [[10, 10], ['Update Ringleaf on Workshop.']]));
  assert.ok(editing.isSettled);
  assert.equal(await undoLast(editing), undefined);
});

test('an empty count is 0, and text cannot be added to', async () => {
  const empty = await stock(null);
  empty.editing.addToCount(1);
  await empty.settled();
  assert.deepEqual(empty.counts(), [1, 1]);
  assert.equal((await stock('twelve')).editing.addToCount(1), false);
});

test('cells in an unknown format are no draft, so that no window takes them over and removes them', () => {
  assert.deepEqual(
    [null, { version: 2 }, [{ cell: 'A1' }]].map((json) => CELLS_FORMAT.decode(json)),
    [null, null, null],
  );
});
