/** Runs the list of steps that shows each operation. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EXAMPLES } from './examples.ts';
import type { Run } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { replayOf, runPlans } from './workers.ts';

// @tier ci
test('operations have their predicted outcomes', async (t) => {
  const plans = Object.values(EXAMPLES).map((steps) => ({ seed: 1, steps: parseSteps(steps) }));
  const runs: Run[] = [];
  await runPlans(plans, 1, (run) => runs.push(run));
  for (const [at, run] of runs.entries())
    await t.test(Object.keys(EXAMPLES)[at], () => {
      assert.ok(run.failure === undefined, `${run.failure?.message}\n${replayOf(run)}`);
      assert.equal(run.steps.length, plans[at]!.steps.length, 'a step was skipped');
    });
});
