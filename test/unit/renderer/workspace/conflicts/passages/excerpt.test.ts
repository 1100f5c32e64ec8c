import assert from 'node:assert/strict';
import { test } from 'node:test';
import { textIn } from '../../../../../../main/shared/merge/text-merge.ts';
import { mergeModel, type NamedDecision } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import {
  buildPassageExcerpt,
  phraseOf,
  summaryOf,
  type Part,
} from '../../../../../../renderer/workspace/conflicts/passages/excerpt.ts';
import { reading, sibling } from '../support.ts';

const outline = (parts: readonly Part[]): string =>
  parts.map((part) => (typeof part === 'string' ? part : `${part.tag}(${outline(part.in)})`)).join('');

/** The label and the first version of the passage in which two people replaced `old`. */
function shown(note: string): string {
  const version = (dot: string, word: string) =>
    sibling(dot, note.replace('old', word), { contentType: 'text/markdown' });
  const model = mergeModel(reading([version('ada:1', 'new'), version('bo:1', 'other')], version('root:1', 'old')));
  const { label, cells, base, enclosure }: NamedDecision = model.decisions[0]!;
  return `${label}: ${outline(buildPassageExcerpt(textIn(cells[0]!), enclosure, textIn(base!)))}`;
}

test('a passage is formatted, and named after its heading', () => {
  assert.equal(shown('# A\r\n## *B*\r\n**an** old one\r\n# C\r\n'), 'B: p(strong(an) ins(new) one)');
  assert.equal(shown('a\n\nan old\n\nb\n'), 'Within text: p(an ins(new))');
});

test('a passage keeps the format of the block around it', () => {
  assert.equal(shown('# A\n```\n# b\n*c* old\n```\n'), 'A: pre(*c* ins(new)\n)');
  assert.equal(shown('# A\n|h|i|\n|-|-|\n|a|b|\n|c|old|\n'), 'A: table(tr(th(h)th(i))tr(td(c)td(ins(new))))');
  assert.equal(shown('# A\n- a\n    - b old\n'), 'A: ul(li(b ins(new)))');
  assert.equal(shown('---\nby: old\n---\n'), 'Within text: p(by: ins(new))');
});

test('a change that formatting hides is shown as source', () => {
  assert.equal(shown('# A\n[a]: /old\n'), 'A: p([a]: /ins(new))');
});

test('a changed header row is drawn as a table', () => {
  assert.equal(shown('# A\n|h|old|\n|-|-|\n|a|b|\n'), 'A: table(tr(th(h)th(ins(new))))');
});

test('the summary of an original starts shortly before the first change', () => {
  const sentence = (minutes: number) => `Close the lid and then spin the **cleared** lysate for ${minutes} minutes.\n`;
  assert.equal(summaryOf(sentence(15), [sentence(10)], { is: 'page' }), '…cleared lysate for 15 minutes.');
  assert.equal(summaryOf('|P1|Shelf|\n', ['|P1|Fridge|\n'], { is: 'table', head: '|h|i|\n|-|-|\n' }), 'P1 · Shelf');
});

test('a table row has no bars as a phrase', () => {
  assert.equal(outline(phraseOf('| P1 | a \\| b |', true)), 'P1 · a | b');
});
