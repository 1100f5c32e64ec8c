/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/**
 * Keeps typed text visible as it was typed. If a keystroke turns text into markup by accident, the same transaction
 * adds a backslash escape. The parser stays CommonMark, and pasted or stored text is never escaped.
 */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import {
  EditorState,
  RangeSet,
  type ChangeDesc,
  type ChangeSet,
  type Extension,
  type Range,
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode, SyntaxNodeRef, Tree } from '@lezer/common';

const PARSING_MS_MAX = 100;
/** Each escape changes how the rest of the line parses, so escapes are added one at a time. */
const ROUNDS_MAX = 8;
const SPANS: ReadonlySet<string> = new Set(['Emphasis', 'StrongEmphasis', 'Strikethrough', 'Highlight']);
/** A marker after such a character is an operator. Scripts without case often have no spaces between words. */
const OPERAND = /[\p{LC}\p{N})]/u;
/** An escaped line that would otherwise underline the paragraph above it. */
const ESCAPED_UNDERLINE = /^[\s>]*\\(?=([-=])\1?[ \t]*$)/;
/** Three or more dashes or equals signs are a deliberate underline. */
const SHORT_UNDERLINE_MAX = 2;

const escaping = EditorState.transactionFilter.of((transaction) => {
  if (!isKeystroke(transaction)) return transaction;
  const { newDoc, newSelection } = transaction;
  const { head } = newSelection.main;
  const line = newDoc.lineAt(head);
  const nearby = newDoc.sliceString(newDoc.lineAt(Math.max(0, line.from - 1)).from, line.to);
  if (!/[\\*~=-]/.test(nearby)) return transaction;
  let { state } = transaction;
  let added = state.changes();
  const apply = (changes: ChangeSet): void => {
    added = added.compose(changes);
    ({ state } = state.update({ changes, filter: false }));
  };
  // The line may have become a list item or plain text. If it is still an underline, it is escaped again below.
  const underline = escapedUnderline(transaction);
  if (underline !== null) apply(state.changes({ from: underline, to: underline + 1 }));
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const places = accidentAt(transaction, state, added);
    if (places.length === 0) break;
    apply(state.changes(places.map((from) => ({ from, insert: '\\' }))));
  }
  if (added.empty || (underline !== null && state.doc.eq(newDoc))) return transaction;
  return [transaction, { changes: added, sequential: true }];
});

/** Changing the text during a composition would end the composition. */
function isKeystroke(transaction: Transaction): boolean {
  const isTyping = transaction.isUserEvent('input.type') && !transaction.isUserEvent('input.type.compose');
  const isDeleting = transaction.isUserEvent('delete.backward') || transaction.isUserEvent('delete.forward');
  return transaction.docChanged && (isTyping || isDeleting);
}

/** The new offset of the backslash, if the edited line was an escaped underline and has kept its dash. */
function escapedUnderline({ startState, changes, newDoc, newSelection }: Transaction): number | null {
  const line = startState.doc.lineAt(startState.selection.main.head);
  const length = ESCAPED_UNDERLINE.exec(line.text)?.[0].length;
  if (length === undefined) return null;
  const at = line.from + length - 1;
  if (syntaxTree(startState).resolveInner(at, 1).name !== 'Escape') return null;
  const now = changes.mapPos(at, 1);
  const isKept = newDoc.sliceString(now, now + 2) === startState.sliceDoc(at, at + 2);
  const { head } = newSelection.main;
  return isKept && head >= now + 2 && head <= newDoc.lineAt(now).to ? now : null;
}

interface Span {
  readonly from: number;
  readonly to: number;
}

/** The inserted text, or the place of the deleted text, after the escapes in `added`. */
function typedRange({ changes }: Transaction, added: ChangeDesc): Span {
  let [from, to] = [Infinity, 0];
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => ([from, to] = [Math.min(from, fromB), toB]));
  return { from: added.mapPos(from, -1), to: added.mapPos(to, 1) };
}

/**
 * The offsets that need a backslash to undo the first markup that the keystroke made by accident.
 * @param state The state after the keystroke and the escapes in `added`.
 */
function accidentAt(transaction: Transaction, state: EditorState, added: ChangeSet): readonly number[] {
  const { doc } = state;
  const typed = typedRange(transaction, added);
  const changes = transaction.changes.compose(added);
  const tree = ensureSyntaxTree(state, doc.lineAt(typed.to).to, PARSING_MS_MAX);
  if (tree === null) return [];
  const isNew = ({ name, from }: SyntaxNodeRef): boolean => {
    const old = syntaxTree(transaction.startState).resolveInner(changes.invertedDesc.mapPos(from, 1), 1);
    return old.name !== name || changes.mapPos(old.from, 1) !== from;
  };
  const deliberate = new Set<number>();
  added.iterChangedRanges((_fromA, _toA, from, to) => void (from < to && deliberate.add(from)), true);
  const isTyped = (mark: SyntaxNode | null): boolean => mark !== null && mark.from < typed.to && mark.to > typed.from;
  let places: readonly number[] = [];
  tree.iterate({
    // Text at the start of a line turns a backslash at the end of the line above into a line break.
    from: Math.max(0, typed.from - 1),
    to: doc.lineAt(typed.to).to,
    enter(ref) {
      // A table cell is edited as Markdown, and writes its own escapes.
      if (places.length > 0 || ref.name === 'Table') return false;
      const { name, from, to, node } = ref;
      if ((name === 'Escape' || name === 'HardBreak') && doc.sliceString(from, from + 1) === '\\') {
        if (from <= typed.to && !deliberate.has(from) && isNew(ref) && !isInOpenLiteral(state, tree, from))
          places = [from];
      } else if (SPANS.has(name) && (isTyped(node.firstChild) || isTyped(node.lastChild))) {
        if (!isInOpenLiteral(state, tree, from)) places = operatorAt(state, from);
      } else if (name === 'HeaderMark' && node.parent?.name.startsWith('Setext') === true) {
        if (to - from <= SHORT_UNDERLINE_MAX && from <= typed.to && isNew(ref)) places = [from];
      }
      return true;
    },
  });
  return places;
}

/** The offsets of the signs in the run of `*`, `~` or `=` at `at`, if the run follows an operand. */
function operatorAt({ doc }: EditorState, at: number): readonly number[] {
  const { from, text } = doc.lineAt(at);
  let [start, end] = [at - from, at - from];
  while (text[start - 1] === text[at - from]) start -= 1;
  while (text[end] === text[at - from]) end += 1;
  return OPERAND.test(text[start - 1] ?? '')
    ? Array.from({ length: end - start }, (_, index) => from + start + index)
    : [];
}

/** True after a backtick or `[[` that is not closed yet. Code and the names of notes have no escapes. */
function isInOpenLiteral({ doc }: EditorState, tree: Tree, at: number): boolean {
  const line = doc.lineAt(at);
  return [...line.text.slice(0, at - line.from).matchAll(/`|\[\[/g)].some(({ index }) => {
    const { name } = tree.resolveInner(line.from + index, 1);
    return !['CodeMark', 'InlineCode', 'Escape', 'NoteLinkMark'].includes(name);
  });
}

const ATOM = Decoration.mark({});

/** The cursor and Backspace treat an escape as one character, since its backslash is hidden. */
const wholeEscapes = EditorView.atomicRanges.of(({ state, viewport }) => {
  const found: Range<Decoration>[] = [];
  syntaxTree(state).iterate({
    from: viewport.from,
    to: viewport.to,
    enter({ name, from, to }) {
      if (name === 'Escape') found.push(ATOM.range(from, to));
      return name !== 'Table';
    },
  });
  return RangeSet.of(found);
});

export const typedText: Extension = [escaping, wholeEscapes];
