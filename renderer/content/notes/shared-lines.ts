/** Keeps the local cursor and Enter from splitting a line that a teammate is typing. */
import { insertNewlineAndIndent } from '@codemirror/commands';
import { ensureSyntaxTree } from '@codemirror/language';
import {
  EditorSelection,
  Prec,
  StateField,
  Transaction,
  type ChangeSet,
  type EditorState,
  type Extension,
  type StateCommand,
} from '@codemirror/state';
import { keymap } from '@codemirror/view';
import { drawnMarks, type DrawnMark } from './remote-marks.ts';
import { continueMarkup, PARSING_MS_MAX } from './editor-syntax.ts';
import { CONTINUES_LINE } from '../text/rebase.ts';

/** Whether the user's own edit has put the cursor where it is. */
const followsOwnEdit = StateField.define<boolean>({
  create: () => false,
  update(value, transaction) {
    if (transaction.annotation(Transaction.userEvent) === undefined) return value;
    return transaction.docChanged;
  },
});

/**
 * Enter removes spaces before the cursor, and ends a list at an empty item. If a teammate is typing at the cursor or in
 * those spaces, it acts as if the next letter were there already.
 */
const enterAfterTeammate: StateCommand = ({ state, dispatch }) => {
  const { head, empty } = state.selection.main;
  const line = state.doc.lineAt(head);
  const spacesFrom = line.from + line.text.trimEnd().length;
  const isTyping = ({ from, to, insert, cursor }: DrawnMark): boolean =>
    from <= head &&
    to >= spacesFrom &&
    (insert === '' ? cursor !== null && !state.field(followsOwnEdit) : CONTINUES_LINE.test(insert));
  if (state.readOnly || !empty || head < line.to || !state.field(drawnMarks).some(isTyping)) return false;
  const typed = state.update({ changes: { from: head, insert: 'x' }, selection: { anchor: head + 1 }, filter: false });
  const withoutLetter = (entered: Transaction): void => {
    const from = entered.changes.mapPos(head, 1);
    const changes = typed.changes.compose(entered.changes).compose(entered.state.changes({ from, to: from + 1 }));
    const selection = { anchor: entered.newSelection.main.head - 1 };
    dispatch(state.update({ changes, selection, userEvent: 'input', scrollIntoView: true, filter: false }));
  };
  // On a busy computer the parser lags behind, and a list item would be treated as plain text.
  ensureSyntaxTree(typed.state, head + 1, PARSING_MS_MAX);
  const target = { state: typed.state.update().state, dispatch: withoutLetter };
  return continueMarkup(target) || insertNewlineAndIndent(target);
};

export const sharedLines: Extension = [
  followsOwnEdit,
  drawnMarks,
  Prec.high(keymap.of([{ key: 'Enter', run: enterAfterTeammate }])),
];

/**
 * Maps the selection through remote changes. A cursor stays in its line when lines are inserted directly above or below
 * it. It stays after the user's own typing, and otherwise keeps to the end of a line that a teammate continues.
 */
export function mapSelection(state: EditorState, changes: ChangeSet): EditorSelection {
  const { doc, selection } = state;
  const next = changes.apply(doc);
  const at = (place: number): number => {
    const line = doc.lineAt(place);
    const [before, after] = [changes.mapPos(place, -1), changes.mapPos(place, 1)];
    if (place < line.to) return place === line.from ? after : before;
    if (doc.length === 0 || !selection.main.empty || (line.length > 0 && state.field(followsOwnEdit))) return before;
    const end = Math.min(after, next.lineAt(before).to);
    const isAbove = line.length === 0 && end > before && next.lineAt(after).length === 0;
    return isAbove ? after : end;
  };
  return EditorSelection.create(
    selection.ranges.map(({ anchor, head }) => EditorSelection.range(at(anchor), at(head))),
    selection.mainIndex,
  );
}
