/** Random runs with access on. `npm run sim -- seed N --access` replays one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawPlan } from '../plans/plan.ts';
import { parseStep, stepText, wordsOf } from '../plans/step-text.ts';
import { drawSwarm } from '../plans/swarm.ts';
import { runSeed } from '../sweep.ts';

/** `npm test` runs fewer seeds. */
const SEEDS = Number(process.env['SIM_SEEDS'] ?? 150);

test(`AX-112 seeds 1 to ${SEEDS} keep every invariant with access on`, () => {
  const failures = Array.from({ length: SEEDS }, (_, index) => index + 1).flatMap((seed) => {
    const { violation } = runSeed(seed, { access: true });
    return violation === undefined ? [] : [`seed ${seed}: ${violation.message}`];
  });
  assert.deepEqual(failures, []);
});

test('AX-112 access steps survive a round trip through text', () => {
  const steps = Array.from({ length: 20 }, (_, seed) => drawPlan(drawSwarm(seed, { access: true })).steps)
    .flat()
    .filter((step) => step.type === 'access');
  assert.equal(new Set(steps.map(({ kind }) => kind)).size, 4);
  for (const step of steps) assert.deepEqual(parseStep(step.atMs, wordsOf(stepText(step))), step);
});
