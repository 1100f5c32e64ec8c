/** A program's `Idempotency-Key` identifies its write and has no other effect, whichever word it begins with. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'shop';
const NAME = { bucket, key: 'Plan' };

async function setUp(t: TestContext) {
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const put = (value: string, writeId: string, context?: string) =>
    ada.call('put', {
      ...NAME,
      value,
      encoding: 'utf8',
      contentType: 'text/markdown',
      writeId,
      ...(context !== undefined && { context }),
    });
  return { team, ada, put };
}

for (const word of ['merged', 'apart'])
  test(`concurrent edits with the keys ${word}-1 and ${word}-2 are merged`, TIMEOUT, async (t) => {
    const { team, ada, put } = await setUp(t);
    const { context } = await put('a\n\nb\n\nc', 'first');
    await put('A\n\nb\n\nc', `${word}-1`, context);
    await put('a\n\nb\n\nC', `${word}-2`, context);
    await team.until(async () => {
      const { siblings } = await ada.call('get', NAME);
      assert.deepEqual(
        siblings.map(({ value }) => value),
        ['A\n\nb\n\nC'],
      );
    });
  });

test('a write with the key revived-1 leaves the deleted record in the Trash', TIMEOUT, async (t) => {
  const { ada, put } = await setUp(t);
  await put('old', 'first');
  await ada.call('deleteRecord', NAME);
  await put('new', 'revived-1', (await ada.call('get', NAME)).context);
  const { items } = await ada.call('trashItems', { bucket });
  assert.deepEqual(
    items.map(({ key }) => key),
    [NAME.key],
  );
});

test('a write with the key moved-1 has no origin, and its retry is the same write', TIMEOUT, async (t) => {
  const { ada, put } = await setUp(t);
  await put('text', 'moved-1');
  await put('text', 'moved-1');
  const { siblings } = await ada.call('get', NAME);
  assert.deepEqual(
    siblings.map(({ origin }) => origin),
    [undefined],
  );
});
