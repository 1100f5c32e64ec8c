// @tier ci
/** `npm run sim -- office --first N --trace` replays a seed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LEAVES } from './leaves.ts';
import { OFFICE_MUTANTS } from './mutants.ts';
import { runOffice } from './run-seed.ts';

function sweep(first: number, last: number): void {
  const runs = Array.from({ length: last - first + 1 }, (_, index) => runOffice(first + index));
  for (const [index, { violation }] of runs.entries())
    assert.equal(violation?.message, undefined, `seed ${first + index}`);
  for (const kind of ['joins', 'leaves', 'writes'] as const)
    assert.ok(
      runs.some(({ counts }) => counts[kind] > 0),
      `the runs must have ${kind}`,
    );
}

test('seeds 1 and 2 keep the laws of the office', () => sweep(1, 2));

// @tier full: a long simulation
test('seeds 3 to 40 keep the laws of the office', () => sweep(3, 40));

test('TR-34 TR-35 TR-37 a device leaves safely while others are off', async (t) => {
  for (const [title, play] of Object.entries(LEAVES)) await t.test(title, () => play({}));
});

for (const { name, caughtBy, at, tamper } of OFFICE_MUTANTS) {
  // @tier full: tests the checkers
  test(`the office notices when ${name}`, () => {
    if (typeof at === 'number') assert.equal(runOffice(at, { tamper }).violation?.invariant, caughtBy);
    else assert.throws(() => LEAVES[at](tamper), { invariant: caughtBy });
  });
}
