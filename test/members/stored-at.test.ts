import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'notes';

test('storedAt shows each move, also at a member without a copy', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, n: 1 });
  await team.pass(5_000);
  await ada.call('put', { bucket, key: 'Old.md', value: 'Text', encoding: 'utf8', contentType: 'text/markdown' });
  const [before] = (await ada.call('keys', { bucket, storedAt: true })).keys;
  assert.equal(before?.storedAt, before?.writtenAt);
  let last = before?.storedAt ?? assert.fail();
  for (const [from, key] of [
    ['Old.md', 'New.md'],
    ['New.md', 'Old.md'],
  ] as const) {
    await team.pass(5_000);
    await ada.call('move', { from: { bucket, key: from }, to: { bucket, key } });
    const { storedAt = '' } = (await ada.call('get', { bucket, key })).siblings[0] ?? {};
    assert.ok(storedAt > last);
    for (const device of [ada, ben])
      assert.deepEqual((await device.call('keys', { bucket, storedAt: true })).keys, [{ ...before, key, storedAt }]);
    last = storedAt;
  }
});

test('unless asked, only a short list of local keys has storedAt', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('setBucket', { bucket, n: 1 });
  await team.pass(5_000);
  for (const key of ['a', 'b'])
    await ada.call('put', { bucket, key, value: 'Text', encoding: 'utf8', contentType: 'text/plain' });
  const timedRows = async (range: { prefix?: string; limit?: number }) => {
    const pages = await Promise.all(
      [ada, ben].map((one) => one.call('keys', { bucket, storedAtIfCheap: true, ...range })),
    );
    return pages.flatMap(({ keys }) => keys).filter(({ storedAt }) => storedAt !== undefined).length;
  };
  assert.equal(await timedRows({ prefix: 'a' }), 1);
  assert.equal(await timedRows({ limit: 1 }), 0);
});
