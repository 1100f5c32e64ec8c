import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeOf, violationIn } from './merge-oracle.ts';
import { KINDS, sampleOf, textOf } from './random-edits.ts';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);

function checkMerges(kind: (typeof KINDS)[number], seeds: readonly number[]): void {
  for (const people of [2, 3]) {
    for (const seed of seeds) {
      const sample = sampleOf(kind, people, seed);
      const merged = mergeOf(sample);
      const violation = merged === undefined ? undefined : violationIn(sample, merged);
      if (violation === undefined) continue;
      const texts = [sample.base, ...sample.versions].map((doc) => textOf(kind, doc));
      assert.fail([`seed ${seed}: ${violation}`, ...texts, merged].join('\n────────\n'));
    }
  }
}

for (const kind of KINDS) {
  test(`automatic merges invent nothing and lose nothing: ${kind}`, () => checkMerges(kind, SEEDS.slice(0, 15)));

  // @tier ci, portable
  test(`further merges invent nothing and lose nothing: ${kind}`, () => checkMerges(kind, SEEDS.slice(15)));
}

// @tier ci
test('more than three quarters of random edits merge automatically', () => {
  const samples = KINDS.flatMap((kind) =>
    [2, 3].flatMap((people) => SEEDS.map((seed) => sampleOf(kind, people, seed))),
  );
  const share = samples.filter((sample) => mergeOf(sample) !== undefined).length / samples.length;
  assert.ok(share > 0.75, `${share}`);
});
