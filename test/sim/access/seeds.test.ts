/** Random runs with access on. `npm run sim -- seed N --access` replays one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawPlan } from '../plans/plan.ts';
import { parseStep, stepText, wordsOf } from '../plans/step-text.ts';
import { drawSwarm } from '../plans/swarm.ts';
import { runSeed } from '../sweep.ts';

function checkSeeds(first: number, last: number): void {
  const failures = Array.from({ length: last - first + 1 }, (_, index) => first + index).flatMap((seed) => {
    const { violation } = runSeed(seed, { access: true });
    return violation === undefined ? [] : [`seed ${seed}: ${violation.message}`];
  });
  assert.deepEqual(failures, []);
}

// @tier ci, portable
test('AX-112 seed 1 keeps every invariant with access on', () => checkSeeds(1, 1));

// @tier ci
test('AX-112 seeds 2 to 4 keep every invariant with access on', () => checkSeeds(2, 4));

// @tier full
test('AX-112 seeds 5 to 150 keep every invariant with access on', () => checkSeeds(5, 150));

test('AX-112 access steps survive a round trip through text', () => {
  const steps = Array.from({ length: 20 }, (_, seed) => drawPlan(drawSwarm(seed, { access: true })).steps)
    .flat()
    .filter((step) => step.type === 'access');
  assert.equal(new Set(steps.map(({ kind }) => kind)).size, 4);
  for (const step of steps) assert.deepEqual(parseStep(step.atMs, wordsOf(stepText(step))), step);
});
