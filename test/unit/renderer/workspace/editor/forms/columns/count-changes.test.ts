/** Movements that are made in the record's form. */
import '../../../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../../../../../../main/contract/index.ts';
import { NOTHING_READ } from '../../../../../../../main/shared/reads.ts';
import { CallError } from '../../../../../../../renderer/client/client.ts';
import { changedFields } from '../../../../../../../renderer/workspace/editor/saving/field-values.ts';

const { CountChanges } = await import('../../../../../../../renderer/workspace/editor/forms/columns/count-changes.ts');
const { UndoStack } = await import('../../../../../../../renderer/context/undo/undo-stack.svelte.ts');

const STOCK = { field: 'n', label: 'Stock' };

/** The entry cannot be saved, as when another field holds invalid input. */
function setUp(text: string, failures = 0) {
  const sent: Params<'patch'>[] = [];
  const done = async (): Promise<void> => undefined;
  const name = { bucket: 'parts', key: 'Bearing' };
  const entry = {
    ...name,
    title: name.key,
    unsavedFields: changedFields('{"n": 10}', text),
    isNew: false,
    save: done,
    refresh: done,
    settle: async () => false,
  };
  const patch = async (params: Params<'patch'>) => {
    if (sent.push(params) <= failures) throw new CallError('ENGINE_UNREACHABLE', 'lost');
    return { applied: [], text: null, context: '' };
  };
  const followRecord = async () => ({ found: { name: { ...name, key: 'Renamed' }, read: NOTHING_READ } });
  const undo = new UndoStack(() => undefined);
  return { sent, undo, counts: new CountChanges({ client: { followRecord }, undo }, { ...entry, addTo: patch }) };
}

test('a movement is refused after an unsaved stocktaking, but not after other unsaved edits', async () => {
  const typed = setUp('{"n": 20}');
  assert.deepEqual([await typed.counts.add(STOCK, '-1'), typed.sent, typed.undo.last], [false, [], undefined]);
  assert.equal(await setUp('{"n": 10, "note": "x"}').counts.add(STOCK, '-1'), true);
});

test('an undo waits for its movement, and adds the opposite amount where the record is now', async () => {
  const { sent, undo, counts } = setUp('{"n": 10}');
  await Promise.all([counts.add(STOCK, '-2.5'), undo.undoLast()]);
  await undo.redoLast();
  assert.deepEqual(
    sent.map(({ key, add }) => `${key} ${add?.[0]?.amount}`),
    ['Bearing -2.5', 'Renamed 2.5', 'Renamed -2.5'],
  );
  assert.equal(new Set(sent.map(({ writeId }) => writeId)).size, 3);
});

test('a movement whose answer was lost is repeated with its write id, and the next one has its own', async () => {
  const { sent, counts } = setUp('{"n": 10}', 1);
  await Promise.all([counts.add(STOCK, '-1'), counts.add(STOCK, '-1')]);
  const ids = sent.map(({ writeId }) => writeId);
  assert.deepEqual(
    ids.map((id) => ids.indexOf(id)),
    [0, 0, 2],
  );
});
