// @tier ci
/** Neither sharing nor packing changes a context. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { MalformedError } from '../../p2p/bytes/byte-reader.ts';
import {
  type CausalContext,
  difference,
  intersection,
  only,
  seenTwice,
  union,
  unionOf,
  withWrite,
} from '../../p2p/causality/causal-context.ts';
import { markEntries, withoutMarks } from '../../p2p/causality/marks.ts';
import { decodeContext, encodeContext } from '../../p2p/causality/object-codec.ts';
import { SharedVector, sortedActors, withEntries } from '../../p2p/causality/shared-vector.ts';
import { applied, deltaOf, NO_SEGMENT } from '../../p2p/packing/delta.ts';
import { agedContext } from '../aged.ts';

const RUNS = { seed: 1, numRuns: 80 };
const AGED = agedContext(540);
const ACTORS = sortedActors(AGED.upper);
const actor = fc.constantFrom(
  ...ACTORS.slice(0, 3),
  ...ACTORS.slice(300, 302),
  ...ACTORS.slice(-2),
  '!',
  '@a',
  '@b',
  'm',
  '~',
);
const counter = fc.constantFrom(1, 2, 200, 9_000);
const context = fc
  .tuple(
    fc.constantFrom(AGED, AGED, AGED, agedContext(540, 'other'), agedContext(3)),
    fc.array(fc.tuple(actor, fc.oneof(fc.constant(0), counter))),
    fc.array(fc.record({ actor, counter })),
  )
  .map(([{ upper }, entries, holes]) =>
    difference({ upper: withEntries(upper, entries), except: [] }, unionOf(holes.map(only))),
  );
type Three = readonly [CausalContext, CausalContext, CausalContext];

const shared = (one: CausalContext): CausalContext => decodeContext(encodeContext(one));

function assertSame(actual: CausalContext, expected: CausalContext): void {
  assert.deepEqual(encodeContext(actual), encodeContext(expected));
  assert.deepEqual(new Map(actual.upper), expected.upper);
}

test('contexts that share a stem give the results of plain ones', async () => {
  assert.ok(shared(AGED).upper instanceof SharedVector);
  const results = ([a, b, c]: Three) => [
    a,
    union(a, b),
    difference(a, b),
    difference(a, a),
    intersection(b, c),
    seenTwice([a, b, c]),
    withoutMarks(unionOf([a, b, c])),
    { upper: new Map(markEntries(a)), except: [] },
    withWrite(a, { actor: 'm', counter: 2 }),
  ];
  await fc.assert(
    fc.property(context, context, context, (a, b, c) => {
      const plain = results([a, b, c]);
      for (const [at, result] of results([shared(a), shared(b), shared(c)]).entries()) assertSame(result, plain[at]!);
    }),
    RUNS,
  );
});

test('a chain of deltas expands to the context that was packed', async () => {
  await fc.assert(
    fc.property(context, context, context, (a, b, c) => {
      const between = (from: CausalContext, to: CausalContext) => deltaOf({ id: '', context: from }, to);
      const deltas = [between(shared(a), shared(b)), between(b, c)];
      assert.deepEqual(deltas[0], between(a, b));
      assertSame(applied(shared(a), deltas), c);
      assertSame(applied(NO_SEGMENT.context, [deltaOf(NO_SEGMENT, a), ...deltas]), c);
    }),
    RUNS,
  );
});

test('a damaged context is refused, or decodes to exactly its bytes', async () => {
  const whole = encodeContext(shared(AGED));
  await fc.assert(
    fc.property(fc.nat(whole.length - 1), fc.nat(255), (at, byte) => {
      const bytes = whole.with(at, byte);
      try {
        const { upper, except } = decodeContext(bytes);
        assert.deepEqual(encodeContext({ upper: new Map(upper), except }), bytes);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
      }
    }),
    { ...RUNS, numRuns: 400 },
  );
});
