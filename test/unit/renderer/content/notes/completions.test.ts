import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Transaction, type TransactionSpec } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';
import {
  runSlashCommand,
  justTyped,
  dismissSlashCommand,
} from '../../../../../renderer/content/notes/slash-commands.ts';
import { typedTick } from '../../../../../renderer/content/notes/page-keys.ts';
import { pictureTargetsIn } from '../../../../../renderer/content/notes/print.ts';
import { viewLink, viewOf } from '../../../../../renderer/content/notes/view-links.ts';
import { noteState } from './notes.ts';
import { ENGLISH, useLanguage } from '../../../../../main/shared/i18n/translator.ts';
import german from '../../../../../renderer/content/notes/messages.de.ts';

interface Before {
  /** Text to type at the cursor first. */
  readonly typed?: string;
  readonly then?: (view: EditorView) => void;
}

/** The text after Enter; `null` if the key was not handled. */
function entered(marked: string, { typed = '', then }: Before = {}): string | null {
  const view = {
    state: noteState(marked, justTyped),
    dispatch(change: Transaction | TransactionSpec): void {
      view.state = (change instanceof Transaction ? change : view.state.update(change)).state;
    },
  };
  const at = view.state.selection.main.head;
  if (typed !== '')
    view.dispatch({
      changes: { from: at, insert: typed },
      selection: { anchor: at + typed.length },
      userEvent: 'input.type',
    });
  then?.(view as unknown as EditorView);
  return runSlashCommand(view as unknown as EditorView) ? view.state.doc.toString() : null;
}

test('a slash command followed by Enter starts the block', () => {
  assert.equal(entered('|', { typed: '/heading 2' }), '## ');
  assert.equal(entered('Words\n\n/lis|', { typed: 't' }), 'Words\n\n- ');
  assert.match(entered('/|', { typed: 'table' }) ?? '', /^\|.*\|\n\| *---/);
  const corrected = (view: EditorView): void =>
    view.dispatch({ changes: { from: 5, to: 6 }, userEvent: 'delete.backward' });
  assert.equal(entered('|', { typed: '/listt', then: corrected }), '- ');
  const colleague = (view: EditorView): void => view.dispatch({ changes: { from: 0, insert: 'Theirs. ' } });
  assert.equal(entered('Words\n\n|', { typed: '/list', then: colleague }), 'Theirs. Words\n\n- ');
  for (const text of ['', 'nothing', 'h', 'tab']) assert.equal(entered('/|', { typed: text }), null, text);
  for (const text of ['and|', '```\n|\n```']) assert.equal(entered(text, { typed: '/table' }), null, text);
});

test('the words of other editors select a block too', () => {
  const expected = { todo: '- [ ] ', 'to-do': '- [ ] ', h2: '## ', bullet: '- ', embed: '![[', callout: '> [!note] ' };
  for (const [word, text] of Object.entries(expected)) assert.equal(entered('/|', { typed: word }), text);
  assert.equal(entered('Words\n|', { typed: '/divider' }), 'Words\n\n---\n');
});

test('a space after brackets at the start of a line makes a checkbox', () => {
  const typed = (marked: string): string | undefined => {
    const state = noteState(marked);
    const spec = typedTick(state, state.selection.main.head, state.selection.main.head, ' ');
    return spec === null ? undefined : state.update(spec).newDoc.toString();
  };
  assert.deepEqual(['[]|Oil', '[x]|', '1. []|', '> []|'].map(typed), ['- [ ] Oil', '- [x] ', '1. [ ] ', '> - [ ] ']);
  for (const text of ['a []|', '# []|', '- [ ] []|', '```\n[]|\n```']) assert.equal(typed(text), undefined, text);
});

test('a link to a view keeps any bucket, id and label intact', () => {
  const name = { bucket: 'a/b (1)', view: '100 % #1' };
  assert.deepEqual(pictureTargetsIn(viewLink({ ...name, label: 'x](y) `\n\n' })).map(viewOf), [name]);
});

test('a block is found by its translated name and by its English name', (t) => {
  const language = { tag: 'de', translations: german };
  useLanguage(() => language);
  t.after(() => useLanguage(() => ENGLISH));
  for (const typed of ['/überschrift 2', '/heading 2']) assert.equal(entered('|', { typed }), '## ', typed);
  for (const typed of ['/zitat', '/quote']) assert.equal(entered('|', { typed }), '> ', typed);
});

test('Enter keeps a path that looks like a slash command', () => {
  for (const text of ['|/code', '/code|', '/co|de']) assert.equal(entered(text), null, text);
  assert.equal(entered('|code', { typed: '/' }), null, 'the cursor is before the word');
  assert.equal(
    entered('|', { typed: '/code', then: (view) => assert.equal(dismissSlashCommand(view), false) }),
    null,
    'the list was closed',
  );
  const back = (view: EditorView): void => [0, 5].forEach((anchor) => view.dispatch({ selection: { anchor } }));
  assert.equal(entered('|', { typed: '/code', then: back }), null, 'moving the cursor away must cancel the command');
});
