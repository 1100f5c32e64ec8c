// @tier ci
import assert from 'node:assert/strict';
import { Session } from 'node:inspector/promises';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const bucket = 'jobs';
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json' } as const;

/** Counts the function calls of the whole process. */
async function countCalls(profiler: Session, work: () => Promise<unknown>): Promise<number> {
  await profiler.post('Profiler.takePreciseCoverage');
  await work();
  const { result } = await profiler.post('Profiler.takePreciseCoverage');
  return result.flatMap(({ functions }) => functions).reduce((sum, { ranges }) => sum + (ranges[0]?.count ?? 0), 0);
}

test('a read of a conflict, and each write of a patch, cost in proportion to the siblings', TIMEOUT, async (t) => {
  const profiler = new Session();
  profiler.connect();
  t.after(() => profiler.disconnect());
  await profiler.post('Profiler.enable');
  await profiler.post('Profiler.startPreciseCoverage', { callCount: true });
  const { team, ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });

  async function callsPerSibling(siblings: number): Promise<{ read: number; write: number }> {
    const name = { bucket, key: `Bench ${siblings}` };
    const rowOf = (price: number) => ({ ...name, ...JSON_VALUE, value: JSON.stringify({ price, stock: 9 }) });
    const { context } = await ada.call('put', rowOf(0));
    for (let price = 1; price <= siblings; price += 1) await ada.call('put', { ...rowOf(price), context });
    const inConflict = { ...name, inConflict: true };
    const add = [{ field: 'stock', amount: '-1' }];
    await ada.call('patch', { ...inConflict, fields: [{ field: 'hours', to: '1' }], add });
    await team.pass(10_000);
    const read = await countCalls(profiler, async () =>
      assert.deepEqual((await ada.call('get', inConflict)).disputed, ['price']),
    );
    const patch = await countCalls(profiler, () =>
      ada.call('patch', { ...inConflict, fields: [{ field: 'hours', to: '2' }] }),
    );
    return { read: read / siblings, write: patch / siblings ** 2 };
  }
  const [few, many] = [await callsPerSibling(12), await callsPerSibling(48)];
  for (const cost of ['read', 'write'] as const)
    assert.ok(many[cost] < 1.1 * few[cost], `a ${cost} took ${few[cost]} calls for each sibling, then ${many[cost]}`);
});
