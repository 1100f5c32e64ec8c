import assert from 'node:assert/strict';
import { test } from 'node:test';
import { tokensOf } from '../../../../../../main/shared/merge/change-places.ts';
import {
  readDraft,
  restoreMergeDraft,
  writeDraft,
} from '../../../../../../renderer/workspace/conflicts/model/draft.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { reduce, UNTOUCHED } from '../../../../../../renderer/workspace/conflicts/model/resolution.ts';
import {
  buildPassageExcerpt,
  plainTextOf,
  type Part,
} from '../../../../../../renderer/workspace/conflicts/passages/excerpt.ts';
import { phrasingOf } from '../../../../../../renderer/workspace/conflicts/passages/phrases.ts';
import { textReading } from '../support.ts';

function both(base: string, ...versions: string[]): string | undefined {
  const model = mergeModel(textReading(base, versions));
  assert.equal(computeMergeOutcome(model, {}).ready, false, 'the merge must need a manual choice');
  const { ready, preview } = computeMergeOutcome(model, { [model.decisions[0]!.id]: { take: 'both' } });
  return ready ? preview : undefined;
}

test('"keep both" does not double a sentence', () => {
  assert.equal(
    both('Spin 5 min at 4 °C.\r\n', 'Spin 9 min at 4 °C.\r\n', 'Spin 5 min at 20 °C.\r\n'),
    'Spin 9 min at 20 °C.\r\n',
  );
  assert.equal(both('Spin 5 min.', 'Spin 9 min.', 'Spin 7 min.'), undefined);
  assert.equal(both('Spin it.', 'Spin it. Cool it.', 'Spin it. Wait.'), 'Spin it. Cool it. Wait.');
  assert.equal(both('- milk\n', '- oat milk\n', '- soy milk\n'), '- oat milk\n- soy milk\n');
  assert.equal(both('| a | b |\n', '| x | b |\n', '| a | y |\n'), '| x | y |\n');
});

test('numbers, codes, links and formatted spans are never split', () => {
  for (const wordings of [
    ['1.5', '1.7', '2.5'],
    ['KD-551', 'KD-553', 'KE-551'],
    ['10:30', '10:45', '11:30'],
    ['[[a b c]]', '[[a b y]]', '[[x b c]]'],
    ['a b c', '**a b c**', 'a x c'],
  ]) {
    const [base, ...versions] = wordings.map((wording) => `Use ${wording}, then stop.`);
    const [decision] = mergeModel(textReading(base, versions)).decisions;
    assert.deepEqual(
      phrasingOf(decision!)?.phrases.map((phrase) => phrase.wordings),
      [wordings],
    );
  }
});

test('Chinese and Japanese are compared by words, and a number stays whole', () => {
  assert.equal(both('我们明天在北京开会。', '我们今天在北京开会。', '我们明天在南京开会。'), '我们今天在南京开会。');
  assert.equal(
    both('明日は東京で会議です。', '今日は東京で会議です。', '明日は大阪で会議です。'),
    '今日は大阪で会議です。',
  );
  for (const numbers of [
    ['三百五十二', '四百五十二', '三百五十八'],
    ['3万5千2', '4万5千2', '3万5千8'],
    ['三点五', '四点五', '三点八'],
    ['1.5', '1.7', '2.5'],
    ['KD-551', 'KD-553', 'KE-551'],
  ]) {
    const [base, ...versions] = numbers.map((number) => `价格是${number}左右。`);
    assert.equal(both(base!, ...versions), undefined, base);
  }
  const marked = (part: Part): string[] =>
    typeof part === 'string' ? [] : part.change === 'new' ? [plainTextOf(part.in)] : part.in.flatMap(marked);
  const excerpt = buildPassageExcerpt(
    '我们在南京购买三百五十八公斤。',
    { is: 'page' },
    '我们在北京购买三百五十二公斤。',
  );
  assert.deepEqual(excerpt.flatMap(marked), ['南京', '三百五十八']);
});

test('a phrase inside a clause keeps the token positions by which its author is found', () => {
  const parts = ['我们在', '南京', '购买', '三百五十', '个', '3D', 'プリンター'];
  assert.deepEqual(parts.flatMap(tokensOf), tokensOf(parts.join('')));
});

test('a draft keeps picked phrases until their versions change', () => {
  const modelOf = (...versions: string[]) => mergeModel(textReading('a and b', versions));
  const model = modelOf('x and b', 'y and z');
  const { id } = model.decisions[0]!;
  const state = reduce(UNTOUCHED, { type: 'choose', id, choice: { take: 'phrases', picks: [1, 1] } });
  const draft = readDraft(writeDraft('c0', model, state))!;
  const swapped = modelOf('y and z', 'x and b');
  assert.equal(
    computeMergeOutcome(swapped, restoreMergeDraft(draft, 'c1', swapped).resolution.choices).preview,
    'x and z',
  );
  assert.equal(restoreMergeDraft(draft, 'c1', modelOf('w and b', 'y and z')).lost, 1);
  assert.equal(computeMergeOutcome(model, { [id]: { take: 'phrases', picks: [1, null] } }).ready, false);
});

test('a typed passage does not run into the next line', () => {
  const typed = (base: string, text: string): string => {
    const model = mergeModel(textReading(base, [base.replace('old', 'one'), base.replace('old', 'two')]));
    return computeMergeOutcome(model, { [model.decisions[0]!.id]: { take: 'edit', text } }).preview;
  };
  assert.equal(typed('old\nend\n', 'new'), 'new\nend\n');
  assert.equal(typed('old\nend\n', 'new\n'), 'new\nend\n');
  assert.equal(typed('old\r\nend\r\n', 'a\nb'), 'a\r\nb\r\nend\r\n');
  assert.equal(typed('old\nend\n', ''), 'end\n');
  assert.equal(typed('start\nold', 'new'), 'start\nnew');
});
