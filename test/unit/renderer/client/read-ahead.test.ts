/** WN-230: a record whose row is pressed, and the page that opens a moment later. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Params, ReadResult } from '../../../../main/contract/index.ts';
import { ReadAhead } from '../../../../renderer/client/read-ahead.ts';

const NAME = { bucket: 'b', key: 'k' };

/** Answers with how often it was asked. */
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

test('WN-230 a record is asked for once, when its row is pressed', async () => {
  const { asked, client, ahead } = setUp();
  ahead.begin(client, NAME, 0);
  assert.deepEqual(asked, [{ ...NAME, here: true }]);
  const reader = ahead.reader(client, NAME, 80);
  assert.equal((await reader.get({ ...NAME, here: true })).context, '1');
  assert.equal((await reader.get({ ...NAME, r: 'one' })).context, '2', 'another question has its own answer');
  assert.equal((await ahead.reader(client, NAME, 90).get(NAME)).context, '3', 'and so has another page');
});

test('WN-230 an answer that may be old is not shown', async () => {
  const { client, ahead } = setUp();
  ahead.begin(client, NAME, 0);
  ahead.drop();
  assert.equal((await ahead.reader(client, NAME, 80).get(NAME)).context, '2', 'something was written');
  ahead.begin(client, NAME, 0);
  assert.equal((await ahead.reader(client, NAME, 5_000).get(NAME)).context, '4', 'the press led nowhere');
  ahead.begin(client, NAME, 0);
  assert.equal((await ahead.reader(client, { ...NAME, key: 'other' }, 80).get(NAME)).context, '6');
});
