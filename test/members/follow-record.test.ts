import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formTeam } from './virtual-team.ts';

const bucket = 'parts';

test('a context leads to its own record, never to one that has reused the key', async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const read = (key: string) => ada.call('get', { bucket, key });
  const create = async (key: string, n: number) => {
    const { context } = await read(key);
    const value = JSON.stringify({ n });
    return ada.call('put', {
      bucket,
      key,
      value,
      ...(context && { context }),
      encoding: 'utf8',
      contentType: 'application/json',
    });
  };
  const move = (from: string, to: string) => ada.call('move', { from: { bucket, key: from }, to: { bucket, key: to } });
  const sightings = [
    await create('A', 1),
    await read('A'),
    await ada.call('patch', { bucket, key: 'A', fields: [], add: [{ field: 'n', amount: '1' }] }),
  ];
  const assertAt = async (key: string | undefined) => {
    for (const { context } of sightings)
      assert.equal((await ada.call('followRecord', { bucket, key: 'A', context })).found?.name.key, key);
  };

  await assertAt('A');
  await move('A', 'B');
  await create('A', 10);
  await assertAt('B');
  await move('A', 'C');
  await assertAt('B');

  const atB = { bucket, key: 'B', context: (await read('B')).context };
  await ada.call('delete', atB);
  await create('B', 20);
  await assertAt(undefined);
  assert.deepEqual(await ada.call('followRecord', atB), {});
});
