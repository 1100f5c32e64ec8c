// @tier full: a long simulation; the random seeds check the same invariants
/** Seeded simulations of counts under faults. `npm run sim -- counts --first N --trace` replays a seed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { COUNTS_BUCKET } from '../../../p2p/index.ts';
import { runStock } from './run-seed.ts';

const SEEDS = Math.ceil(Number(process.env['SIM_SEEDS'] ?? 700) / 4);
/** Each of these seeds once found a bug. */
const REGRESSIONS = [26, 38, 49, 73, 76, 143, 331, 921];

test(`seeds 1 to ${SEEDS} count every change once`, async () => {
  let retries = 0;
  for (const seed of new Set([...Array.from({ length: SEEDS }, (_, index) => index + 1), ...REGRESSIONS])) {
    const run = await runStock(seed);
    assert.equal(run.violation?.message, undefined, `seed ${seed}`);
    assert.deepEqual(run.failedProofs, [], `seed ${seed}`);
    retries += run.retries;
  }
  assert.ok(retries > SEEDS, 'changes are retried');
});

test('the checker notices when a second attempt is not cancelled', async () => {
  for (let seed = 1; seed <= 20; seed += 1) {
    const { violation } = await runStock(seed, { defect: { ignores: ({ bucket }) => bucket === COUNTS_BUCKET } });
    if (violation?.message.includes('2 times') === true) return;
  }
  assert.fail('no seed failed');
});
