// @tier full
/** Fails once a known limit is fixed, so that the list names only limits that exist. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { runMoves } from '../moves/run-seed.ts';
import { KNOWN_LIMITS } from './known-limits.ts';
import type { Run } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { runPlans } from './workers.ts';

test('the steps of each known limit break its law', async (t) => {
  const cases = Object.entries(KNOWN_LIMITS).flatMap(([name, { replay }]) =>
    replay === undefined ? [] : [{ name, plan: { ...replay, steps: parseSteps(replay.steps) } }],
  );
  const runs: Run[] = [];
  await runPlans(
    cases.map(({ plan }) => plan),
    1,
    (run) => runs.push(run),
  );
  for (const [at, { name, plan }] of cases.entries())
    await t.test(name, () => {
      const { failure, steps } = runs[at]!;
      assert.equal(failure?.law, plan.law, failure?.message ?? 'every law holds: move the steps to regressions.ts');
      assert.equal(steps.length, plan.steps.length, 'a step was skipped');
    });
});

for (const [name, { doublingSeed }] of Object.entries(KNOWN_LIMITS))
  if (doublingSeed !== undefined)
    test(`${name} doubles a note, and loses nothing`, async () => {
      assert.equal((await runMoves(doublingSeed)).violation?.invariant, 'M2');
    });
