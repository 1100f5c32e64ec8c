/** Seeded simulations with random faults. `npm run sim -- seed N` replays a seed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { drawPlan } from './plans/plan.ts';
import { REGRESSIONS } from './regressions.ts';
import { runPlan } from './run-plan.ts';
import { parseStep, parseTeam, planText, stepText, wordsOf } from './plans/step-text.ts';
import { drawSwarm } from './plans/swarm.ts';
import { runSeed } from './sweep.ts';
import { sweepInParallel } from './workers.ts';

/** `npm test` runs fewer seeds, and `npm run sim -- sweep` runs more. */
const SEEDS = Number(process.env['SIM_SEEDS'] ?? 700);
const WORKERS = 2;

test(`seeds 1 to ${SEEDS} keep every invariant`, async () => {
  const { failures, seeds, demanded } = await sweepInParallel({ first: 1, count: SEEDS, workers: WORKERS, more: {} });
  assert.equal(seeds, SEEDS);
  assert.ok(demanded > SEEDS, 'requests are made while all is well');
  assert.deepEqual(
    failures.map(({ seed, message }) => `seed ${seed}: ${message}`),
    [],
  );
});

for (const { seed, more, found } of REGRESSIONS) {
  test(`seed ${seed} keeps every invariant${more?.access === true ? ' with access on' : ''}`, () => {
    const { violation, tail } = runSeed(seed, more, {}, 'kept');
    assert.equal(violation, undefined, `${violation?.message}\nIt once found this: ${found}\n${tail}`);
  });
}

test('a run is determined by its seed', () => {
  const hashes = [3, 11, 42].map((seed) => {
    const [first, second] = [runSeed(seed), runSeed(seed, {}, {}, 'kept')];
    assert.ok(first.steps > 100, 'something happens');
    assert.equal(first.hash, second.hash, 'looking on changes nothing');
    return first.hash;
  });
  assert.equal(new Set(hashes).size, hashes.length);
});

test('a plan survives a round trip through text', () => {
  for (const seed of [1, 5, 7, 30, 64]) {
    const plan = drawPlan(drawSwarm(seed));
    const [team = '', ...lines] = planText(plan).split('\n');
    assert.deepEqual({ ...parseTeam(wordsOf(team)), buckets: plan.options.buckets }, plan.options);
    const steps = lines
      .filter((line) => line.startsWith('at '))
      .map((line) => {
        const { plain, named } = wordsOf(line);
        return parseStep(Math.round(Number(plain[1]) * 1_000), { plain: plain.slice(2), named });
      });
    assert.deepEqual(
      steps.map((step) => step && stepText(step)),
      plan.steps.map(stepText),
    );
    assert.deepEqual(steps, plan.steps);
  }
});

test('an empty plan violates no invariant', () => {
  assert.equal(runPlan({ options: drawPlan(drawSwarm(1)).options, steps: [] }).violation, undefined);
});
