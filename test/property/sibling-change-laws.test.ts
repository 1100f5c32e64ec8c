/** ST: checks siblings stored as a list of changes against the plain list. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { decodeObject, encodeObject } from '../../p2p/causality/object-codec.ts';
import { cutObject, joinObject, type SiblingPiece } from '../../p2p/causality/object-pieces.ts';
import { applyChange, type ChangedTo, encodeChange, nextChange } from '../../storage/rows/sibling-changes.ts';
import { keyObject } from './arbitraries.ts';

test('ST-130 the pieces of an object join to the same bytes', async () => {
  await fc.assert(
    fc.property(keyObject, fc.nat(), (object, where) => {
      const bytes = encodeObject(object);
      const pieces = cutObject(bytes) ?? assert.fail('expected a valid object');
      assert.equal(pieces.siblings.length, object.siblings.length);
      assert.deepEqual(decodeObject(joinObject(pieces)), object);
      assert.deepEqual(joinObject(pieces), bytes);
      assert.equal(cutObject(bytes.subarray(0, where % bytes.length)), undefined);
    }),
    { numRuns: 200 },
  );
});

/** Few dots and bodies, so that siblings often reappear, move or change their bytes. */
const piece: fc.Arbitrary<SiblingPiece> = fc.record(
  { dot: fc.uint8Array({ minLength: 1, maxLength: 1, max: 12 }), body: fc.uint8Array({ maxLength: 2, max: 3 }) },
  { noNullPrototype: true },
);
const siblings = fc.array(piece, { maxLength: 12 });

test('ST-130 a change can transform any sibling list into any other', async () => {
  await fc.assert(
    fc.property(siblings, siblings, (before, after) =>
      assert.deepEqual(applyChange(before, encodeChange(before, after)), after),
    ),
    { numRuns: 500 },
  );
});

test('ST-130 each change has at least twice the next one’s size', async () => {
  await fc.assert(
    fc.property(
      fc.array(siblings, { minLength: 1, maxLength: 40 }),
      fc.integer({ min: 40, max: 400 }),
      (states, bytesMax) => {
        let changes: readonly ChangedTo[] = [];
        for (const after of states) {
          const { kept, change } = nextChange(changes, after, bytesMax);
          const last = changes[kept - 1];
          changes = [
            ...changes.slice(0, kept),
            { siblings: applyChange(last?.siblings ?? [], change), bytes: change.length },
          ];
          assert.deepEqual(changes.at(-1)?.siblings, after);
          if (last !== undefined) assert.ok(last.bytes >= 2 * change.length);
          if (kept > 0)
            assert.ok(
              changes.reduce((sum, { bytes }) => sum + bytes, 0) <= bytesMax,
              'obsolete data must not exceed the live data',
            );
        }
      },
    ),
    { numRuns: 200 },
  );
});
