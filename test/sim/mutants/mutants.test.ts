// @tier ci
/** Tests the invariant checkers: each deliberate defect must be caught by a checker that is meant to catch it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { huntMutant } from './hunt.ts';
import { MUTANTS } from './mutants.ts';

const RUNS_MAX = 200;

function assertCaught(mutant: (typeof MUTANTS)[number]): void {
  const caught = huntMutant(mutant, RUNS_MAX);
  assert.ok(caught !== undefined, `the mutant survived ${RUNS_MAX} runs`);
  assert.ok(
    mutant.caughtBy.includes(caught.violation.invariant),
    `seed ${caught.seed}: caught by an unexpected checker: ${caught.violation.message}`,
  );
}

for (const mutant of MUTANTS.filter(({ isSample }) => isSample)) {
  test(`caught: ${mutant.name}`, () => assertCaught(mutant));
}

for (const mutant of MUTANTS.filter(({ isSample }) => !isSample)) {
  // @tier full
  test(`also caught: ${mutant.name}`, () => assertCaught(mutant));
}

test('every invariant has a mutant of its own', () => {
  assert.ok(MUTANTS.length >= 25);
  const meant = new Set(MUTANTS.flatMap(({ caughtBy }) => caughtBy));
  for (const invariant of 'I1 I2 I3 I4 I5 I6 I7 I8 I9 B1 B2 B3 B4 A1 A2 A3 A4 A5'.split(' '))
    assert.ok(meant.has(invariant), invariant);
});
