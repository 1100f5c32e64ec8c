/** Laws of the merge of two people's typing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { Splice } from '../../main/shared/merge/changes.ts';
import { chained, mergeTyping } from '../../renderer/content/text/merge-typing.ts';
import { applySplices } from '../../renderer/content/text/unsaved.ts';
import { narrowed } from '../../renderer/content/text/word-splices.ts';

const RUNS = { seed: 20_270_103, numRuns: Number(process.env['RINGLEAF_TYPING_RUNS'] ?? 2_000) };
const UNITS = ['a', 'b', ' ', '\n', '\n- ', '\n1. ', '\n2. ', '3', '\\n'];

const text = fc.string({ unit: fc.constantFrom(...UNITS), maxLength: 6 });
const editsWith = (letter: string) =>
  fc.array(
    fc.record({
      at: fc.nat(20),
      length: fc.nat(3),
      insert: fc.string({ unit: fc.constantFrom(letter, ...UNITS), maxLength: 2 }),
    }),
    { maxLength: 3 },
  );

function typed(common: string, edits: readonly { at: number; length: number; insert: string }[]): readonly Splice[] {
  const splices = edits.reduce((all: readonly Splice[], { at, length, insert }) => {
    const end = applySplices(common, all).length;
    const from = at % (end + 1);
    return chained(common, all, [{ from, to: Math.min(end, from + length), insert }]);
  }, []);
  return narrowed(common, splices);
}

test('both windows reach one text, in which no typed letter is lost or repeated', async () => {
  await fc.assert(
    fc.property(text, editsWith('a'), editsWith('X'), editsWith('Y'), (common, both, one, other) => {
      const [own, others] = [typed(common, [...both, ...one]), typed(common, [...both, ...other])];
      const [mine, theirs] = [applySplices(common, own), applySplices(common, others)];
      const { text: merged, rebased } = mergeTyping({ common, mine, theirs }, { own, others, isFirst: true }, true);
      const mirrored = mergeTyping(
        { common, mine: theirs, theirs: mine },
        { own: others, others: own, isFirst: false },
        true,
      );
      assert.deepEqual(
        [applySplices(mine, rebased.remote), applySplices(theirs, rebased.unsaved), mirrored.text],
        [merged, merged, merged],
      );
      assert.deepEqual([merged.match(/X/g), merged.match(/Y/g)], [mine.match(/X/g), theirs.match(/Y/g)]);
    }),
    RUNS,
  );
});
