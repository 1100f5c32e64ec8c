import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { StateCommand } from '@codemirror/state';
import {
  formatsAt,
  insertCode,
  insertLink,
  insertTable,
  setLines,
  toggleSpan,
  toggleTick,
} from '../../../../../renderer/content/notes/commands.ts';
import {
  dropMark,
  dropPicture,
  endBlock,
  indent,
  typedRule,
  outdent,
} from '../../../../../renderer/content/notes/page-keys.ts';
import { after, noteState } from './notes.ts';

test('inline formats are toggled on and off', () => {
  const strong = toggleSpan('strong');
  assert.equal(after(strong, 'call |Ben| now'), 'call **|Ben|** now');
  assert.equal(after(strong, 'call **B|en** now'), 'call B|en now');
  assert.equal(after(strong, 'call B|en now'), 'call **B|en** now');
  assert.equal(after(strong, 'call |'), 'call **|**');
  assert.equal(
    after(strong, '- |one\n- [ ] two| three'),
    '- **|one**\n- [ ] **two|** three',
    'each line must be formatted separately, excluding its marker',
  );
  assert.equal(after(toggleSpan('code'), 'a| b |c'), 'a `|b|` c', 'surrounding spaces must stay outside the markers');
});

test('line formats are toggled on and off', () => {
  assert.equal(after(setLines('h2'), 'Ti|tle'), '## Ti|tle');
  assert.equal(after(setLines('h1'), '### Ti|tle'), '# Ti|tle');
  assert.equal(after(setLines('h1'), '# Ti|tle'), 'Ti|tle');
  assert.equal(after(setLines('tick'), '|one\n\ntwo|'), '- [ ] |one\n\n- [ ] two|');
  assert.equal(after(setLines('number'), '|- one\n- two|'), '|1. one\n2. two|');
  assert.equal(after(setLines('tick'), '- a\n  - |b'), '- a\n  - [ ] |b', 'the indentation must be preserved');
  assert.equal(after(setLines('quote'), '|'), '> |');
  assert.equal(after(setLines('text'), '> - o|ne'), '> o|ne');
});

test('the toolbar shows the formats at the cursor', () => {
  const { spans, line } = formatsAt(noteState('- [ ] call **Be|n** now'));
  assert.deepEqual([[...spans], line], [['strong'], 'tick']);
  assert.equal(formatsAt(noteState('Na|me\n====')).line, 'h1');
});

test('toggling a checkbox changes one character', () => {
  assert.equal(after(toggleTick(), '  * [ ] o|ne'), '  * [x] o|ne');
  assert.equal(after(toggleTick(), '1. [X] o|ne'), '1. [ ] o|ne');
  assert.equal(after(toggleTick(), 'o|ne'), null);
});

test('links and code begin at the cursor', () => {
  assert.equal(after(insertLink, 'see |the plan| now'), 'see [the plan](|) now');
  assert.equal(after(insertLink, 'see |'), 'see [[|');
  assert.equal(after(insertCode, '```|'), '````\n```|\n````');
});

test('Backspace removes a marker, and Tab indents an item', () => {
  assert.equal(after(dropMark, '# |Title'), '|Title');
  assert.equal(after(dropMark, '- [ ] |one'), '|one');
  assert.equal(after(dropMark, '- a\n  - |b'), '- a\n- |b');
  assert.equal(after(dropMark, '> |said'), '|said');
  assert.equal(after(dropMark, 'a|b'), null);
  assert.equal(after(indent, '1. a\n2. |b\n   - c\n3. d'), '1. a\n   2. |b\n      - c\n3. d');
  assert.equal(after(outdent, '- a\n  - |b\n    - c'), '- a\n- |b\n  - c');
  assert.equal(after(indent, '- |a'), '- |a', 'the first item cannot be indented');
  assert.equal(after(indent, 'te|xt'), null);
});

test('a blank line separates text from a preceding list or quote', () => {
  assert.equal(after(endBlock, '- a\n- |'), '- a\n\n|');
  assert.equal(after(endBlock, '- [x] a\n- [ ] |'), '- [x] a\n\n|');
  assert.equal(after(endBlock, '> a\n> |'), '> a\n\n|');
  assert.equal(after(endBlock, '> - a\n> - |'), '> - a\n>\n> |', 'the enclosing quote must continue');
  assert.equal(after(endBlock, '1. a\n2. |\n3. c'), '1. a\n\n|\n\n3. c', 'the rest stays a list');
  assert.equal(after(endBlock, '- |'), '|');
  assert.equal(after(endBlock, '- a|'), null);
  assert.equal(after(endBlock, '- a\n  - |'), null, 'a nested list must end first');
  assert.equal(after(dropMark, '- a\n- |b\n- c'), '- a\n\n|b\n- c');
  assert.equal(after(setLines('text'), '- a\n- b|\n- c'), '- a\n\nb|\n- c');
  assert.equal(after(setLines('text'), '|1. a\n2. b|'), '|a\nb|');
});

test('three dashes make a rule, except in code', () => {
  const third: StateCommand = ({ state, dispatch }) => {
    const { head } = state.selection.main;
    const written = typedRule(state, head, head, '-');
    if (written !== null) dispatch(state.update(written));
    return written !== null;
  };
  assert.equal(after(third, 'words\n--|'), 'words\n\n---|');
  assert.equal(after(third, 'words\n\n--|'), null);
  assert.equal(after(third, '```yaml\na: 1\n--|\nb: 2\n```'), null);
  assert.equal(after(third, '```\na: 1\n--|'), null, 'an unclosed code block must count as code');
  assert.equal(after(third, '<!--\nwords\n--|'), null);
});

test('Backspace and Delete remove a whole picture', () => {
  assert.equal(after(dropPicture(-1), 'a ![b](c.png)|'), 'a |');
  assert.equal(after(dropPicture(1), '|![[c.png]] d'), '| d');
  assert.equal(after(dropPicture(-1), '![b](c.pn|g)'), null);
});

test('blank lines separate a new table from the surrounding text', () => {
  const table = '|  |  |  |\n| --- | --- | --- |\n|  |  |  |\n|  |  |  |';
  assert.equal(after(insertTable, 'a|b\nc'), `ab\n\n|${table}\n\nc`);
  assert.equal(after(insertTable, 'a\n\n|\n\nb'), `a\n\n|${table}\n\nb`);
});
