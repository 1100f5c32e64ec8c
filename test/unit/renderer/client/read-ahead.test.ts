/** Prefetching a record on mouse-down. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, ReadResult } from '../../../../main/contract/index.ts';
import { ReadAhead } from '../../../../renderer/client/read-ahead.ts';

const NAME = { bucket: 'b', key: 'k' };

/** The client returns its call count as the context. */
function setUp() {
  const asked: Params<'get'>[] = [];
  const client = {
    get(params: Params<'get'>): Promise<ReadResult> {
      asked.push(params);
      return Promise.resolve({ context: String(asked.length), siblings: [], replies: [], needed: 1, acks: 1 });
    },
  };
  return { asked, client, ahead: new ReadAhead() };
}

test('a record is fetched once, on mouse-down', async () => {
  const { asked, client, ahead } = setUp();
  ahead.prefetch(client, NAME, 0);
  assert.deepEqual(asked, [{ ...NAME, here: true }]);
  const reader = ahead.reader(client, NAME, 80);
  assert.equal((await reader.get({ ...NAME, here: true })).context, '1');
  assert.equal(
    (await reader.get({ ...NAME, r: 'one' })).context,
    '2',
    'a read with other options must not use the prefetch',
  );
  assert.equal((await ahead.reader(client, NAME, 90).get(NAME)).context, '3', 'another page must not use the prefetch');
});

test('a prefetch that may be stale is discarded', async () => {
  const { client, ahead } = setUp();
  ahead.prefetch(client, NAME, 0);
  ahead.drop();
  assert.equal((await ahead.reader(client, NAME, 80).get(NAME)).context, '2', 'a write must invalidate the prefetch');
  ahead.prefetch(client, NAME, 0);
  assert.equal((await ahead.reader(client, NAME, 5_000).get(NAME)).context, '4', 'an unused prefetch must expire');
  ahead.prefetch(client, NAME, 0);
  assert.equal((await ahead.reader(client, { ...NAME, key: 'other' }, 80).get(NAME)).context, '6');
});
