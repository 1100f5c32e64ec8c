// @tier ci, portable
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { textIn } from '../../main/shared/merge/text-merge.ts';
import { mergeModel } from '../../renderer/workspace/conflicts/model/merge-model.ts';
import { phrasingOf, pickedCell } from '../../renderer/workspace/conflicts/passages/phrases.ts';
import { textReading } from '../unit/renderer/workspace/conflicts/support.ts';

const word = fc.constantFrom(
  'spin',
  'the',
  'tube',
  '1.5',
  '2.7',
  'KD-551',
  'KE-553',
  'Größe',
  '🧪',
  '**very cold**',
  '[[Lab rules]]',
);
const words = fc.tuple(word, fc.constantFrom(' ', ' ', ' ', ', ', '. ', '\n')).map((pair) => pair.join(''));
const edits = fc.array(fc.tuple(fc.nat(12), fc.nat(2), fc.array(words, { maxLength: 2 })), {
  minLength: 1,
  maxLength: 3,
});
const wordsIn = (text: string): readonly string[] => text.match(/\*\*.*?\*\*|\[\[.*?\]\]|\S*[^\s.,]/gu) ?? [];

test('any choice of phrases gives only words that somebody wrote, and one person’s phrases give their text', async () => {
  let combinations = 0;
  const law = fc.property(
    fc.array(words, { minLength: 6, maxLength: 12 }),
    fc.array(edits, { minLength: 2, maxLength: 3 }),
    fc.array(fc.nat(), { minLength: 12, maxLength: 12 }),
    (base, people, dice) => {
      const versions = people.map((own) =>
        own.reduce((text, [at, count, added]) => text.toSpliced(at, count, ...added), base).join(''),
      );
      for (const decision of mergeModel(textReading(base.join(''), versions)).decisions) {
        const phrases = phrasingOf(decision)?.phrases;
        if (phrases === undefined) continue;
        if (phrases.length > 1) combinations += 1;
        assert.deepEqual(
          pickedCell(
            decision,
            phrases.map(() => 0),
          ),
          decision.base,
        );
        for (const [column, cell] of decision.cells.entries())
          assert.deepEqual(
            pickedCell(
              decision,
              phrases.map(({ byColumn }) => byColumn[column]!),
            ),
            cell,
          );
        const picks = phrases.map(({ wordings }, index) => (dice[index] ?? 0) % wordings.length);
        const result = pickedCell(decision, picks)!;
        const written = new Set([decision.base!, ...decision.cells].map(textIn).flatMap(wordsIn));
        assert.deepEqual(
          wordsIn(textIn(result)).filter((one) => !written.has(one)),
          [],
        );
        assert.deepEqual(pickedCell({ ...decision, cells: decision.cells.toReversed() }, picks), result);
      }
    },
  );
  await fc.assert(law, { seed: 1, numRuns: 2_000 });
  assert.ok(combinations > 500, `${combinations}`);
});
