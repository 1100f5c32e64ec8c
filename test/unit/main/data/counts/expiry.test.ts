// @tier ci, portable
/** The expiry of the ledger, on a real member whose calendar the test sets. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Counts } from '../../../../../main/data/counts/counts.ts';
import { openedMember, putRecord } from '../columns/lone-member.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

const DAY_MS = 24 * 3_600_000;

test('old movements expire, and the number stays', async () => {
  const { member, engine, store } = await openedMember();
  const take = (key: string): Promise<unknown> =>
    member.call('patch', { bucket: 'stock', key, fields: [], add: [{ field: 'n', amount: '-1' }] });
  for (const key of ['Bolt', 'Nail']) await putRecord(member, 'stock', key, { n: 200 });
  for (let taken = 0; taken < 103; taken += 1) await take('Bolt');
  await take('Nail');

  const listedAfter = async (days: number): Promise<number[]> => {
    const earliestMs = (): number => Date.now() + days * DAY_MS;
    const counts = new Counts(testScope(new VirtualClock()), { engine: { ...engine, earliestMs }, store, self: '' });
    await counts.expire();
    const lists = ['Bolt', 'Nail'].map((key) => member.call('movements', { bucket: 'stock', key, limit: 1_000 }));
    return (await Promise.all(lists)).map(({ movements }) => movements.length);
  };
  assert.deepEqual(await listedAfter(29), [103, 1]);
  assert.deepEqual(await listedAfter(31), [100, 1]);
  assert.deepEqual(await listedAfter(401), [0, 0]);
  await take('Bolt');
  assert.equal((await member.call('get', { bucket: 'stock', key: 'Bolt' })).siblings[0]?.value, '{"n":96}');
});
