import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergeModel } from '../../../../../../renderer/workspace/conflicts/model/merge-model.ts';
import { computeMergeOutcome } from '../../../../../../renderer/workspace/conflicts/model/outcome.ts';
import { hunks, wordDiff } from '../../../../../../main/shared/merge/text-diff.ts';
import { textIn } from '../../../../../../main/shared/merge/text-merge.ts';
import { textReading } from '../support.ts';

const EXAMPLES: readonly (readonly [string, string | undefined, readonly string[], string | null])[] = [
  ['two places', 'a\nb\nc\nd\n', ['A\nb\nc\nd\n', 'a\nb\nc\nD\n'], 'A\nb\nc\nD\n'],
  ['the same edit', 'a\nb\n', ['x\nb\n', 'x\nb\ny\n'], 'x\nb\ny\n'],
  ['one place, unlike', 'a\nb\nc\n', ['a\nX\nc\n', 'a\nY\nc\n'], null],
  ['neighbouring lines', 'a\nb\n', ['A\nb\n', 'a\nB\n'], 'A\nB\n'],
  ['two insertions at one place', 'a\n', ['a\nx\n', 'a\ny\n'], null],
  [
    'three siblings, three places',
    'a\n1\nb\n2\nc\n',
    ['A\n1\nb\n2\nc\n', 'a\n1\nB\n2\nc\n', 'a\n1\nb\n2\nC\n'],
    'A\n1\nB\n2\nC\n',
  ],
  ['a removal and an edit elsewhere', 'a\nb\nc\n', ['b\nc\n', 'a\nb\nC\n'], 'b\nC\n'],
  ['no last newline', 'a\nb', ['a\nb\n', 'a\nb'], 'a\nb\n'],
  ['no base', undefined, ['a\nb\n', 'a\nc\n'], null],
];

for (const [what, base, siblings, result] of EXAMPLES) {
  test(`text: ${what}`, () => {
    const outcome = computeMergeOutcome(mergeModel(textReading(base, siblings)), {});
    assert.equal(outcome.ready && outcome.plan.do === 'put' ? outcome.plan.value : null, result);
  });
}

test('siblings with different line endings merge automatically', () => {
  const merged = (base: string, ...siblings: readonly string[]): string | null => {
    const outcome = computeMergeOutcome(mergeModel(textReading(base, siblings)), {});
    return outcome.ready && outcome.plan.do === 'put' ? outcome.plan.value : null;
  };
  const base = '\uFEFFa\r\nb\r\nc\r\nd\r\n';
  assert.equal(merged(base, 'A\nb\nc\nd\n', '\uFEFFa\r\nb\r\nc\r\nD\r\nnew\r\n'), '\uFEFFA\r\nb\r\nc\r\nD\r\nnew\r\n');
  assert.equal(merged(base, 'a\nb\nnew\nc\nd', base.replace('a', 'A')), '\uFEFFA\r\nb\r\nnew\r\nc\r\nd');
  assert.equal(merged('a\nb\r\nc\n', 'a\r\nb\r\nC\r\n', 'a\nb\r\nc\n'), 'a\nb\r\nC\r\n');
  assert.equal(merged('a\nb\nc\n', 'X\r\nb\r\nc\r\n', 'Y\nb\nc\n'), null, 'two edits of one line must still conflict');
});

test('only passages that cannot be merged safely need a decision', () => {
  const base = '# Mon\na\nb\n# Wed\nc\nd\n';
  const { decisions } = mergeModel(
    textReading(base, [base.replace('Mon', 'Tue'), base.replace('b\n', 'b\nnew\n').concat('last\n')]),
  );
  assert.deepEqual(
    decisions.map(({ verdict }) => (verdict.state === 'auto' ? verdict.rule : verdict.why)),
    ['interdependent', 'interdependent', 'one-changed'],
  );
});

/** The original lines of each question. */
function askedIn(base: string, ...versions: readonly string[]): readonly string[] {
  return mergeModel(textReading(base, versions)).decisions.flatMap((one) =>
    one.verdict.state === 'auto' ? [] : textIn(one.base!),
  );
}

test('"Keep both" doubles only the disputed item, and keeps the ticks around it', () => {
  const model = mergeModel(
    textReading('- [ ] milk\n- [ ] eggs\n- [ ] tea\n', [
      '- [x] milk\n- [ ] 6 eggs\n- [ ] tea\n',
      '- [ ] milk\n- [ ] 12 eggs\n- [x] tea\n',
    ]),
  );
  const { preview } = computeMergeOutcome(model, { 'text[1,2]': { take: 'both' } });
  assert.equal(preview, '- [x] milk\n- [ ] 6 eggs\n- [ ] 12 eggs\n- [x] tea\n');
});

test('a rewrapped paragraph and a table with a new column are each asked about whole', () => {
  const text = 'Lock the door and do not\nleave the key inside.\n';
  assert.deepEqual(askedIn(text, 'Lock the door and\ndo not leave the key inside.\n', text.replace('key', 'card')), [
    text,
  ]);
  const table = '| Item |\n| - |\n| Desk |\n| Sofa |\n';
  const wider = '| Item | Room |\n| - | - |\n| Desk | Lab |\n| Sofa | Hall |\n';
  assert.deepEqual(askedIn(table, wider, table.replace('Desk', 'Old desk')), [table]);
});

test('lines added at one position are all kept beside a dispute', () => {
  assert.deepEqual(askedIn('a\nb\n', 'X\nb\nann\n', 'Y\nb\nben\n'), ['a\n']);
});

test('a conflict keeps every variant and the base', () => {
  const [card] = mergeModel(textReading('b\n', ['X\n', 'Y\n', 'b\n'])).decisions;
  assert.deepEqual(
    card?.cells.map((cell) => cell.is === 'value' && cell.value),
    ['X\n', 'Y\n', 'b\n'],
  );
  assert.deepEqual(card?.base, { is: 'value', value: 'b\n' });
});

test('a word diff marks changed words and preserves the text', () => {
  assert.deepEqual(wordDiff('the old cat', 'the new cat'), [
    { text: 'the ', changed: false },
    { text: 'new', changed: true },
    { text: ' cat', changed: false },
  ]);
});

test('a huge rewrite is one change', () => {
  const lines = (salt: number): string[] => Array.from({ length: 20_000 }, (_, i) => `${(i * salt) % 7}\n`);
  assert.deepEqual(hunks(lines(3), lines(5)), [{ at: 1, removed: 19_998, to: 1, added: 19_998 }]);
});
