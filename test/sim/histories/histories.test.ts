// @slow
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Options } from './batch.ts';
import type { Outcome } from './history.ts';
import { actsOf, enumerate } from './names.ts';
import { describeOutcome, failuresOf } from './reports.ts';
import { playHistories } from './workers.ts';

/** Fails on any fault, and on any act that could not be played. */
async function check(names: readonly string[], options?: Omit<Options, 'seed'>): Promise<Outcome[]> {
  const reports = await playHistories(names, { seed: 1, ...options });
  const failures = reports.flatMap(failuresOf);
  assert.ok(failures.length === 0, failures.join('\n'));
  const outcomes = reports.flatMap((report) => report.outcomes);
  assert.deepEqual(outcomes.filter(({ unplayedActs }) => unplayedActs > 0).map(describeOutcome), []);
  return outcomes;
}

// @tier ci
test('no history of up to three acts has a fault', async () => {
  await check(enumerate(3));
});

// @tier full
test('no history of four acts has a fault', async () => {
  await check(enumerate(4).filter((name) => actsOf(name).length === 4));
});
