// @tier full: a long simulation; the random seeds check the same invariants
/** Shrinking turns a failing run into a scenario that fails in the same way. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { playScenario } from '../../scenarios/scenario.ts';
import { shrunkText } from '../commands/shrink.ts';
import { huntSettings } from '../mutants/hunt.ts';
import { MUTANTS } from '../mutants/mutants.ts';
import { drawPlan } from './plan.ts';
import { runPlan } from '../run-plan.ts';
import { shrink } from './shrink.ts';
import { planText } from './step-text.ts';
import { drawSwarm } from './swarm.ts';

const WITHIN_MS = 5 * 60_000;

test('a lost sibling shrinks to two writes that replay', () => {
  const mutant = MUTANTS.find(({ name }) => name === 'a sibling is dropped at a merge');
  assert.ok(mutant !== undefined);
  const plan = drawPlan(drawSwarm(mutant.atSeed, huntSettings(mutant)));
  const { plan: small, result } = shrink(plan, () => mutant.tamper, WITHIN_MS);
  assert.ok(
    result.violation !== undefined && mutant.caughtBy.includes(result.violation.invariant),
    result.violation?.message,
  );
  assert.ok(
    plan.steps.length > 20 && small.steps.length <= 4,
    `${plan.steps.length} steps became ${small.steps.length}`,
  );
  assert.equal(
    runPlan(small, mutant.tamper).violation?.message,
    result.violation.message,
    'the shrunk plan must reproduce the violation',
  );
  assert.match(playScenario(planText(small)), /^judge\n----\nall holds$/m);
});

test('a passing run is not shrunk', () => {
  assert.equal(shrunkText(1, { more: {}, tamper: () => ({}), withinMs: 1 }), undefined);
});
