import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFECTS } from './defects.ts';
import { LAWS } from './laws.ts';
import type { Run } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { runPlans } from './workers.ts';

test('each law has a deliberate defect', () => {
  const covered = new Set(Object.values(DEFECTS).map(([law]) => law));
  assert.deepEqual(
    Object.keys(LAWS).filter((law) => !covered.has(law)),
    [],
  );
});

// @tier ci
test('each deliberate defect breaks its law', async (t) => {
  const plans = Object.entries(DEFECTS).map(([defect, [law, steps]]) => ({
    seed: 1,
    steps: parseSteps(steps),
    law,
    defect,
  }));
  const runs: Run[] = [];
  await runPlans(plans, 1, (run) => runs.push(run));
  for (const [at, { defect, law }] of plans.entries())
    await t.test(defect, () => assert.equal(runs[at]!.failure?.law, law, runs[at]!.failure?.message));
});
