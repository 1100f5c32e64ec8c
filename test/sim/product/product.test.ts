// @tier ci, portable
/** Whole members against the model. `npm run sim -- product --seed N --shrink` shortens a seed that fails. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { REGRESSIONS } from './regressions.ts';
import type { Plan, Run } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { replayOf, runPlans } from './workers.ts';

async function runsOf(plans: readonly Plan[]): Promise<Run[]> {
  const runs: Run[] = [];
  await runPlans(plans, 1, (run) => runs.push(run));
  return runs;
}

// @tier ci
test('lists of steps that once failed keep every law', async (t) => {
  const plans = REGRESSIONS.map(([, seed, steps]) => ({ seed, steps: parseSteps(steps) }));
  for (const [at, run] of (await runsOf(plans)).entries())
    await t.test(REGRESSIONS[at]![0], () => {
      assert.ok(run.failure === undefined, `${run.failure?.message}\n${replayOf(run)}`);
      assert.equal(run.steps.length, plans[at]!.steps.length, 'a step was skipped');
    });
});

const PARTITIONED_LINKS = { partitioned: true, mix: 'links' };

function plansOf(seeds: readonly number[], options?: Omit<Plan, 'seed'>): Plan[] {
  return seeds.map((seed) => ({ seed, ...options }));
}

async function checkPlans(plans: readonly Plan[]): Promise<void> {
  const runs = await runsOf(plans);
  assert.deepEqual(
    runs.flatMap(({ seed, failure }) => (failure ? [`seed ${seed}: ${failure.message}`] : [])),
    [],
  );
}

test('seed 1 keeps every law', () => checkPlans(plansOf([1])));

// @tier ci
test('seeds 2 to 5 keep every law, and seed 1 with more members than copies', () =>
  checkPlans([...plansOf([2, 3, 4, 5]), ...plansOf([1], PARTITIONED_LINKS)]));

// @tier ci
test('a seed keeps every law while people drag rows', () => checkPlans(plansOf([1], { mix: 'order' })));

// @tier full
test('further seeds keep every law with more members than copies', () =>
  checkPlans([
    ...plansOf([2, 3, 4, 5, 6, 7, 8], PARTITIONED_LINKS),
    ...plansOf([23, 24, 25, 26], { partitioned: true }),
  ]));

// @tier full
test('seeds keep every law while buckets have no search', () =>
  checkPlans([...plansOf([1, 2, 3], { mix: 'unindexed' }), ...plansOf([1], { mix: 'unindexed', partitioned: true })]));

// @tier full
test('seeds keep every law while notes take their pictures', () => checkPlans(plansOf([1, 2, 3], { mix: 'pictures' })));

// @tier full
test('seeds keep every law while people type in disputed notes', () =>
  checkPlans(plansOf([1, 4, 5, 6], { mix: 'typing' })));

// @tier full
test('seeds keep every law with 8 of 12 devices off', () => checkPlans(plansOf([1, 2, 3, 4], { evening: true })));
