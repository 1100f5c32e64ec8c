/** Movements that are made in the record's form. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params } from '../../../../../main/contract/index.ts';
import { CallError } from '../../../../../renderer/client/client.ts';

const { CountChanges } = await import('../../../../../renderer/workspace/editor/forms/columns/count-changes.ts');

/** The entry cannot be saved, as when another field holds invalid input. */
function setUp(text: string, failures = 0) {
  const sent: Params<'patch'>[] = [];
  const done = async (): Promise<void> => undefined;
  const name = { bucket: 'parts', key: 'Bearing' };
  const entry = {
    ...name,
    text,
    savedText: '{"n": 10}',
    isNew: false,
    save: done,
    refresh: done,
    settle: async () => false,
  };
  const patch = async (params: Params<'patch'>) => {
    if (sent.push(params) <= failures) throw new CallError('ENGINE_UNREACHABLE', 'lost');
    return { applied: [], text: null, context: '' };
  };
  return { sent, counts: new CountChanges({ patch }, entry) };
}

test('a movement is refused after an unsaved stocktaking, but not after other unsaved edits', async () => {
  const typed = setUp('{"n": 20}');
  assert.deepEqual([await typed.counts.add('n', '-1'), typed.sent], [false, []]);
  assert.equal(await setUp('{"n": 10, "note": "x"}').counts.add('n', '-1'), true);
});

test('a movement whose answer was lost is repeated with its write id, and the next one has its own', async () => {
  const { sent, counts } = setUp('{"n": 10}', 1);
  await Promise.all([counts.add('n', '-1'), counts.add('n', '-1')]);
  const ids = sent.map(({ writeId }) => writeId);
  assert.deepEqual(
    ids.map((id) => ids.indexOf(id)),
    [0, 0, 2],
  );
});
