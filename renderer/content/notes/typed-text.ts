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
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode, SyntaxNodeRef, Tree } from '@lezer/common';
import { PARSING_MS_MAX } from './editor-syntax.ts';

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
  if (!isKeystroke(transaction) || !mayMakeMarkup(transaction)) return transaction;
  const { startState, newDoc } = transaction;
  const before = ensureSyntaxTree(startState, startState.doc.lineAt(startState.selection.main.to).to, PARSING_MS_MAX);
  if (before === null) return transaction;
  let { state } = transaction;
  let added = state.changes();
  const apply = (changes: ChangeSet): void => {
    added = added.compose(changes);
    ({ state } = state.update({ changes, filter: false }));
  };
  // The line may have become a list item or plain text. If it is still an underline, it is escaped again below.
  const underline = escapedUnderline(transaction, before);
  if (underline !== null) apply(state.changes({ from: underline, to: underline + 1 }));
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const places = accidentAt(transaction, before, state, added);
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

/** Spares most keystrokes the comparison of syntax trees. */
function mayMakeMarkup({ newDoc, newSelection }: Transaction): boolean {
  const { head } = newSelection.main;
  const line = newDoc.lineAt(head);
  const hasBackslash = newDoc.sliceString(Math.max(0, line.from - 2), line.to).includes('\\');
  const isAtMarker = /[*~=]/.test(newDoc.sliceString(Math.max(0, head - 1), head));
  return hasBackslash || isAtMarker || /^[\s>]*[-=]+\s*$/.test(line.text);
}

/** The new offset of the backslash, if the edited line was an escaped underline and has kept its dash. */
function escapedUnderline({ startState, changes, newDoc, newSelection }: Transaction, before: Tree): number | null {
  const line = startState.doc.lineAt(startState.selection.main.head);
  const length = ESCAPED_UNDERLINE.exec(line.text)?.[0].length;
  if (length === undefined) return null;
  const at = line.from + length - 1;
  if (before.resolveInner(at, 1).name !== 'Escape') return null;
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
function accidentAt(transaction: Transaction, before: Tree, state: EditorState, added: ChangeSet): readonly number[] {
  const { doc } = state;
  const typed = typedRange(transaction, added);
  const changes = transaction.changes.compose(added);
  const tree = ensureSyntaxTree(state, doc.lineAt(typed.to).to, PARSING_MS_MAX);
  if (tree === null) return [];
  const isNew = ({ name, from }: SyntaxNodeRef): boolean => {
    const old = before.resolveInner(changes.invertedDesc.mapPos(from, 1), 1);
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
      if (places.length > 0 || escapesBar(state, ref)) return false;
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

/** A table cell writes its own escapes for a bar and for the backslashes before it. */
function escapesBar({ doc }: EditorState, { name, from, node }: SyntaxNodeRef): boolean {
  if (name !== 'Escape' || !/^\\+\|/.test(doc.sliceString(from, doc.lineAt(from).to))) return false;
  for (let outer = node.parent; outer !== null; outer = outer.parent) if (outer.name === 'Table') return true;
  return false;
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

/** The offsets of the escapes that the page shows as one character. */
function escapesIn(state: EditorState, { from, to }: Span): readonly number[] {
  const found: number[] = [];
  syntaxTree(state).iterate({
    from,
    to,
    enter(node) {
      if (node.name === 'Escape' && node.from >= from && node.to <= to) found.push(node.from);
      return node.name !== 'Table';
    },
  });
  return found;
}

/** The selected text for other programs. Within one line it has no escapes, so that a copied path still works. */
export function copiedText(state: EditorState, range: Span): string {
  const escapes = range.to <= state.doc.lineAt(range.from).to ? escapesIn(state, range) : [];
  const starts = [range.from, ...escapes.map((at) => at + 1)];
  return starts.map((from, index) => state.sliceDoc(from, escapes[index] ?? range.to)).join('');
}

const ATOM = Decoration.mark({});

/** The cursor and Backspace treat an escape as one character, since its backslash is hidden. */
const wholeEscapes = EditorView.atomicRanges.of(({ state, viewport }) =>
  RangeSet.of(escapesIn(state, viewport).map((at) => ATOM.range(at, at + 2))),
);

export const typedText: Extension = [escaping, wholeEscapes];
