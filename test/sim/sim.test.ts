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

const WORKERS = 2;
/** So many seeds fit a test's timeout even while browser tests take most of the processor. */
const BLOCK_SEEDS = 80;

async function checkSeeds(first: number, last: number): Promise<void> {
  const count = last - first + 1;
  const { failures, seeds, demanded } = await sweepInParallel({ first, count, workers: WORKERS, more: {} });
  assert.equal(seeds, count);
  // Only some seeds make such requests, so the average needs a large sample.
  assert.ok(demanded > count, 'the runs must make requests in fault-free periods');
  assert.deepEqual(
    failures.map(({ seed, message }) => `seed ${seed}: ${message}`),
    [],
  );
}

test('the first seed keeps every invariant', () => assert.equal(runSeed(1).violation?.message, undefined));

// @tier ci, portable
test('seeds 2 to 5 keep every invariant', () => {
  for (let seed = 2; seed <= 5; seed += 1) assert.equal(runSeed(seed).violation?.message, undefined, `seed ${seed}`);
});

// @tier full
test('seeds 6 to 60 keep every invariant', () => checkSeeds(6, 60));

for (let first = 61; first <= 700; first += BLOCK_SEEDS) {
  const last = first + BLOCK_SEEDS - 1;
  // @tier full
  test(`the further seeds ${first} to ${last} keep every invariant`, () => checkSeeds(first, last));
}

for (const seed of [1, 2])
  // @tier full
  test(`large seed ${seed} keeps every invariant`, () =>
    assert.equal(runSeed(seed, { large: true }).violation?.message, undefined));

for (const { seed, more, found } of REGRESSIONS) {
  // @tier full
  test(`seed ${seed} keeps every invariant${more?.access === true ? ' with access on' : ''}`, () => {
    const { violation, tail } = runSeed(seed, { defaults: false, ...more }, {}, 'kept');
    assert.equal(violation, undefined, `${violation?.message}\nThis seed originally found: ${found}\n${tail}`);
  });
}

// @tier ci
test('a run is determined by its seed', () => {
  const hashes = [3, 11].map((seed) => {
    const [first, second] = [runSeed(seed), runSeed(seed, {}, {}, 'kept')];
    assert.ok(first.steps > 100, 'the run must have over 100 steps');
    assert.equal(first.hash, second.hash, 'tracing must not change the run');
    return first.hash;
  });
  assert.equal(new Set(hashes).size, hashes.length);
});

test('a plan survives a round trip through text', () => {
  for (const swarm of [...[1, 5, 7, 30, 64].map((seed) => drawSwarm(seed)), drawSwarm(1, { large: true })]) {
    const plan = drawPlan(swarm);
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
