import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { covers, type DotRange, only, unionOf } from '../../p2p/causality/causal-context.ts';
import { compacted } from '../../p2p/causality/key-object.ts';

const COUNTER_MAX = 8;
const FACTS = { value: undefined, contentType: '', writtenBy: '', writtenAt: 0, writeId: '', stamp: 0 };
const dot = fc.record({ actor: fc.constantFrom('@mark', 'a', 'b'), counter: fc.integer({ min: 1, max: COUNTER_MAX }) });
const contextOf = (maxLength: number) =>
  fc.array(dot, { maxLength, size: 'max' }).map((dots) => unionOf(dots.map(only)));
const sibling = fc.record({ dot, seen: contextOf(5) }).map((clock) => ({ ...FACTS, ...clock }));

test('a read closes exactly the gaps that the key covers and that no sibling is or has seen', async () => {
  await fc.assert(
    fc.property(contextOf(80), fc.array(sibling, { maxLength: 3 }), (context, siblings) => {
      const used = siblings.flatMap((one) => [one.seen, only(one.dot)]);
      const isNeeded = ({ actor, from, to }: DotRange): boolean =>
        Array.from({ length: to - from + 1 }, (_, at) => ({ actor, counter: from + at })).some(
          (write) => actor === '@mark' || !covers(context, write) || used.some((one) => covers(one, write)),
        );
      assert.deepEqual(
        compacted({ context, siblings }, siblings).map(({ seen }) => seen.except),
        siblings.map(({ seen }) => seen.except.filter(isNeeded)),
      );
    }),
    { seed: 1, numRuns: 500 },
  );
});
