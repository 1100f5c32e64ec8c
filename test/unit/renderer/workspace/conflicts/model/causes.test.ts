import assert from 'node:assert/strict';
import { test } from 'node:test';
import { autoMerge } from '../../../../../../main/shared/merge/auto-merge.ts';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { answer, optionsOf, questionsOf } from '../../../../../../renderer/workspace/conflicts/model/questions.ts';
import { textReading } from '../support.ts';

function merging(base: string, ...versions: readonly string[]) {
  const model = mergeModel(textReading(base, versions));
  const asked = questionsOf(model).filter(({ isAutomatic }) => !isAutomatic);
  return { model, asked, causes: asked.map(({ decisions: [{ cause }] }) => cause && `${cause.kind}: ${cause.line}`) };
}

const week = (day: string, task: string, last: string, next = 'Fri'): string =>
  `# ${day}\n\n${task} boiler\n\nLunch\n\n${task} roof\n\n# ${next}\n\n${last}\n`;
const BASE = week('Mon', 'Check', 'Van');

test('a renamed heading and the edits below it are one question, which leaves other changes alone', () => {
  const { model, asked, causes } = merging(BASE, week('Tue', 'Check', 'Van'), week('Mon', 'Fix', 'Car'));
  assert.deepEqual(causes, ['parent: # Mon']);
  const [question = assert.fail()] = asked;
  const answers = [answer(question, { take: 'both' }), ...optionsOf(model, question).map(({ choices }) => choices)];
  assert.deepEqual(
    answers.map((choices) => computeMergeOutcome(model, choices).preview),
    [week('Tue', 'Fix', 'Car'), week('Tue', 'Check', 'Car'), week('Mon', 'Fix', 'Car'), week('Mon', 'Check', 'Car')],
  );
});

test('two renamed headings are two questions', () => {
  const { causes } = merging(BASE, week('Tue', 'Check', 'Van', 'Sat'), week('Mon', 'Fix', 'Car'));
  assert.deepEqual(causes, ['parent: # Mon', 'parent: # Fri']);
});

test('a disputed heading stays a question of its own, so that the edits can stay under either name', () => {
  const { causes } = merging(BASE, week('Tue', 'Check', 'Van'), week('Wed', 'Fix', 'Van'));
  assert.deepEqual(causes, [undefined, 'parent: # Mon']);
});

test('a line that was moved to two places is one question', () => {
  assert.deepEqual(merging('x\na\nb\nc\nd\n', 'a\nb\nx\nc\nd\n', 'a\nb\nc\nd\nx\n').causes, ['line: x']);
});

test('a number that both changed alike is named as the cause', () => {
  assert.deepEqual(merging('10 lamps\n\na\n', '9 lamps\n\na\n', '9 lamps\n\nb\n').causes, ['number: 9 lamps']);
});

test('a heading that both add at different levels is not doubled', () => {
  const { siblings, base } = textReading('Intro\n- saw\n', ['Intro\n# Tools\n- saw\n', 'Intro\n## Tools\n- saw\n']);
  assert.equal(autoMerge(siblings, base), undefined);
});
