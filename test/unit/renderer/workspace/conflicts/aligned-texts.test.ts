import assert from 'node:assert/strict';
import { test } from 'node:test';
import { differencesOf, markedParts } from '../../../../../renderer/workspace/conflicts/documents/aligned-texts.ts';

test('versions stay aligned after added and removed lines', () => {
  assert.deepEqual(differencesOf(['a\nb\nc\nd\ne', 'new\na\nb\nc\nD\ne', 'a\nc\nd\nE\nend']), [
    { context: '', texts: ['', 'new', ''] },
    { context: 'a', texts: ['b', 'b', ''] },
    { context: 'c', texts: ['d', 'D', 'd'] },
    { context: 'd', texts: ['e', 'e', 'E'] },
    { context: 'e', texts: ['', '', 'end'] },
  ]);
});

test('insertions at one place are one difference, apart from an edit below', () => {
  assert.deepEqual(differencesOf(['a\nb', 'a\nB', 'a\nx\nb', 'a\ny\nb']), [
    { context: 'a', texts: ['', '', 'x', 'y'] },
    { context: 'a', texts: ['b', 'B', 'b', 'b'] },
  ]);
});

test('blank lines are no difference', () => {
  assert.deepEqual(differencesOf(['a\nb\n', 'a \n\nb']), []);
});

test('the first text marks the words that any other version changed', () => {
  const marks = markedParts(['5 ml at 20', '6 ml at 20', '5 ml at 37']).map((parts) =>
    parts.map(({ text, changed }) => (changed ? `[${text}]` : text)).join(''),
  );
  assert.deepEqual(marks, ['[5] ml at [20]', '[6] ml at 20', '5 ml at [37]']);
});
