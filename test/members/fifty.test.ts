// @tier full
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Cost, measureActs } from '../bench/office/acts.ts';

/** From 12 to 50 members, a cost per teammate grows 4.5 times, and a cost per pair 18.6 times. */
const GROWTH_MAX = 6;

test('no everyday act costs fifty members more than six times what it costs twelve', async (t) => {
  const costs: ReadonlyMap<string, Cost>[] = [];
  for (const size of [12, 50])
    await t.test(`${size} members see every result`, async (run) => void costs.push(await measureActs(run, size)));
  const [twelve, fifty] = costs;
  assert.ok(twelve && fifty);
  for (const [act, cost] of fifty)
    for (const unit of ['messages', 'bytes'] as const) {
      const growth: number = cost[unit] / twelve.get(act)![unit];
      assert.ok(growth <= GROWTH_MAX, `${act}: ${growth} times the ${unit}, ${JSON.stringify(cost.kinds)}`);
    }
});
