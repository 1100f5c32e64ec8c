/** Editor states for tests, without a DOM. `|` marks the cursor, and a pair of them marks a selection. */
import { ensureSyntaxTree } from '@codemirror/language';
import { EditorState, type Extension, type StateCommand, type Transaction } from '@codemirror/state';
import { PATIENCE_MS } from '../../../../patience.ts';
import { markdownSupport } from '../../../../../renderer/content/notes/editor-syntax.ts';

const SUPPORT = markdownSupport();

export function noteState(marked: string, more: Extension = []): EditorState {
  const [before = '', inner, after] = marked.split('|');
  const isRange = after !== undefined;
  const head = before.length + (isRange ? (inner ?? '').length : 0);
  return parsed(
    EditorState.create({
      doc: marked.replaceAll('|', ''),
      selection: { anchor: before.length, head },
      extensions: [SUPPORT, EditorState.allowMultipleSelections.of(true), more],
    }),
  );
}

/** Returns the state with its syntax fully parsed, even on a busy machine. */
export function parsed(state: EditorState): EditorState {
  ensureSyntaxTree(state, state.doc.length, PATIENCE_MS);
  // A state keeps the syntax tree from its creation, so a new state is needed.
  return state.update({}).state;
}

/** The marked note after a command; `null` if the command did not handle the key. */
export function after(command: StateCommand, marked: string): string | null {
  const state = noteState(marked);
  let next: EditorState | undefined;
  const isDone = command({ state, dispatch: (transaction: Transaction) => (next = transaction.state) });
  if (!isDone) return null;
  const { from, to } = (next ?? state).selection.main;
  const text = (next ?? state).doc.toString();
  return from === to
    ? `${text.slice(0, from)}|${text.slice(from)}`
    : `${text.slice(0, from)}|${text.slice(from, to)}|${text.slice(to)}`;
}
