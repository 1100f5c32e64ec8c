// @tier ci, portable
/** Whole members against the model. `npm run sim -- product --seed N --shrink` shortens a seed that fails. */
import assert from 'node:assert/strict';
import { after, test, type TestContext } from 'node:test';
import { DEFECTS } from './defects.ts';
import { EXAMPLES } from './examples.ts';
import { LAWS } from './laws.ts';
import { REGRESSIONS } from './regressions.ts';
import type { Plan } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { createPlanWorker, replayOf } from './workers.ts';

type Lists = typeof REGRESSIONS;

const EXAMPLE_LISTS: Lists = Object.entries(EXAMPLES).map(([rule, steps]) => [rule, 1, steps]);
const BACKUP = /backup|backed-up|restore|new team/;

const worker = createPlanWorker();
after(() => worker.stop());

function concernsBackup([rule, , steps]: Lists[number]): boolean {
  return BACKUP.test(`${rule} ${steps}`);
}

async function checkLists(t: TestContext, lists: Lists, endsWithBackup = concernsBackup): Promise<void> {
  for (const list of lists)
    await t.test(list[0], async () => {
      const steps = parseSteps(list[2]);
      const run = await worker.run({ seed: list[1], steps, skipsBackup: !endsWithBackup(list) });
      assert.ok(run.failure === undefined, `${run.failure?.message}\n${replayOf(run)}`);
      assert.equal(run.steps.length, steps.length, 'a step was skipped');
    });
}

// @tier ci
test('lists of steps that once failed keep every law', (t) => checkLists(t, REGRESSIONS));

// @tier ci
test('operations have their predicted outcomes', (t) => checkLists(t, EXAMPLE_LISTS));

// @tier full
test('a backup after each other list of steps restores its outcome', (t) =>
  checkLists(
    t,
    [...REGRESSIONS, ...EXAMPLE_LISTS].filter((list) => !concernsBackup(list)),
    () => true,
  ));

async function checkDefects(t: TestContext, isSelected: (at: number) => boolean): Promise<void> {
  for (const [defect, [law, steps]] of Object.entries(DEFECTS).filter((_, at) => isSelected(at)))
    await t.test(defect, async () => {
      const { failure } = await worker.run({ seed: 1, steps: parseSteps(steps), law, defect });
      assert.equal(failure?.law, law, failure?.message);
    });
}

// @tier quick
test('each law has a deliberate defect', () => {
  const covered = new Set(Object.values(DEFECTS).map(([law]) => law));
  assert.deepEqual(
    Object.keys(LAWS).filter((law) => !covered.has(law)),
    [],
  );
});

// @tier ci
test('every tenth deliberate defect breaks its law', (t) => checkDefects(t, (at) => at % 10 === 0));

// @tier full
test('the other deliberate defects break their laws', (t) => checkDefects(t, (at) => at % 10 !== 0));

const PARTITIONED_LINKS = { partitioned: true, mix: 'links' };

function plansOf(seeds: readonly number[], options?: Omit<Plan, 'seed'>): Plan[] {
  return seeds.map((seed) => ({ seed, ...options }));
}

async function checkPlans(plans: readonly Plan[]): Promise<void> {
  const failures: string[] = [];
  for (const plan of plans) {
    const { failure } = await worker.run(plan);
    if (failure !== undefined) failures.push(`seed ${plan.seed}: ${failure.message}`);
  }
  assert.deepEqual(failures, []);
}

test('seed 1 keeps every law', () => checkPlans(plansOf([1])));

// @tier ci
test('seed 1 keeps every law with more members than copies', () => checkPlans(plansOf([1], PARTITIONED_LINKS)));

// @tier full
test('seeds 2 to 5 keep every law', () => checkPlans(plansOf([2, 3, 4, 5])));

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
