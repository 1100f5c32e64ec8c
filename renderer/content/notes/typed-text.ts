/* eslint-disable ringleaf/no-bare-text -- syntax node names */
/**
 * Keeps typed text visible as it was typed. If a keystroke or pasted plain text makes markup by accident, the same
 * transaction adds a backslash escape. The parser stays CommonMark, and stored text is never escaped.
 */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import {
  EditorState,
  RangeSet,
  type ChangeSet,
  type ChangeSpec,
  type Extension,
  type Line,
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode, SyntaxNodeRef, Tree } from '@lezer/common';
import { PARSING_MS_MAX } from './editor-syntax.ts';

/** An escape changes how the rest of its paragraph parses, so escapes are added in rounds. Each halves the operators. */
const ROUNDS_MAX = 48;
/** In these rounds, an escape that may free other markup delays those after it, which keeps the order of typing. */
const ORDERED_ROUNDS = 16;
/** Inserted text without these signs makes no accidents by itself. */
export const MARKUP_SIGNS = /[\\*~=]/;
const SPANS: ReadonlySet<string> = new Set(['Emphasis', 'StrongEmphasis', 'Strikethrough', 'Highlight']);
/** A marker after such a character is an operator. Scripts without case often have no spaces between words. */
const OPERAND = /[\p{LC}\p{N})]/u;
/** An escaped line that would otherwise underline the paragraph above it. */
const ESCAPED_UNDERLINE = /^[\s>]*\\(?=([-=])\1?[ \t]*$)/;
/** Three or more dashes or equals signs are a deliberate underline. */
const SHORT_UNDERLINE_MAX = 2;

const escaping = EditorState.transactionFilter.of((transaction) => {
  if (!isKeystroke(transaction)) return transaction;
  const typed = typedRange(transaction);
  if (!mayMakeMarkup(transaction, typed)) return transaction;
  const changes = escapeAccidents(transaction, typed, PARSING_MS_MAX);
  return changes.empty ? transaction : [transaction, { changes, sequential: true }];
});

/**
 * The changes that undo the markup that a transaction made by accident.
 * @param typed The inserted text, or the place of the deleted text, after the transaction.
 * @param parsingMs How long each parse may take.
 */
export function escapeAccidents(transaction: Transaction, typed: Span, parsingMs: number): ChangeSet {
  const { startState, newDoc } = transaction;
  let { state } = transaction;
  const none = state.changes();
  const end = transaction.changes.invertedDesc.mapPos(typed.to, 1);
  const before = ensureSyntaxTree(startState, startState.doc.lineAt(end).to, parsingMs);
  if (before === null) return none;
  let added = none;
  const apply = (changes: ChangeSet, splice: ChangeSpec = changes): void => {
    added = added.compose(changes);
    ({ state } = state.update({ changes: splice, filter: false }));
  };
  // The line may have become a list item or plain text. If it is still an underline, it is escaped again below.
  const underline = escapedUnderline(transaction, before);
  if (underline !== null) apply(state.changes({ from: underline, to: underline + 1 }));
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const range = { from: added.mapPos(typed.from, -1), to: added.mapPos(typed.to, 1) };
    const tree = ensureSyntaxTree(state, state.doc.lineAt(range.to).to, parsingMs);
    const isOrdered = round < ORDERED_ROUNDS;
    const places =
      tree === null ? [] : accidentsIn({ transaction, before, added, state, tree, typed: range, isOrdered });
    const [first] = places;
    if (first === undefined) break;
    // CodeMirror copies a line for each change in it, so the escapes are applied as one change.
    const insert = places.map((from, index) => `\\${state.sliceDoc(from, places[index + 1] ?? from)}`).join('');
    apply(state.changes(places.map((from) => ({ from, insert: '\\' }))), {
      from: first,
      to: places.at(-1) ?? first,
      insert,
    });
  }
  return underline !== null && state.doc.eq(newDoc) ? none : added;
}

/** Changing the text during a composition would end the composition. */
function isKeystroke(transaction: Transaction): boolean {
  const isTyping = transaction.isUserEvent('input.type') && !transaction.isUserEvent('input.type.compose');
  const isDeleting = transaction.isUserEvent('delete.backward') || transaction.isUserEvent('delete.forward');
  return transaction.docChanged && (isTyping || isDeleting);
}

/** Spares most keystrokes the comparison of syntax trees. */
function mayMakeMarkup({ newDoc, newSelection }: Transaction, typed: Span): boolean {
  const { head } = newSelection.main;
  const line = newDoc.lineAt(head);
  const hasBackslash = newDoc.sliceString(Math.max(0, line.from - 2), line.to).includes('\\');
  const signs = newDoc.sliceString(Math.max(0, head - 1), head) + newDoc.sliceString(typed.from, typed.to);
  return hasBackslash || MARKUP_SIGNS.test(signs) || /^[\s>]*[-=]+\s*$/.test(line.text);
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
  const edited = newDoc.lineAt(now);
  return isKept && head >= now + 2 && (head <= edited.to || edited.text !== line.text) ? now : null;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

function typedRange({ changes }: Transaction): Span {
  let [from, to] = [Infinity, 0];
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => ([from, to] = [Math.min(from, fromB), toB]));
  return { from, to };
}

interface Round {
  readonly transaction: Transaction;
  /** The syntax before the transaction. */
  readonly before: Tree;
  /** The escapes of the earlier rounds. `state`, `tree` and `typed` include them. */
  readonly added: ChangeSet;
  readonly state: EditorState;
  readonly tree: Tree;
  readonly typed: Span;
  readonly isOrdered: boolean;
}

/** The ascending offsets that need a backslash. Accidental escapes come first, because they hide the markers of spans. */
function accidentsIn({ transaction, before, added, state, tree, typed, isOrdered }: Round): readonly number[] {
  const { doc } = state;
  const changes = transaction.changes.composeDesc(added);
  const inverted = changes.invertedDesc;
  const deliberate = new Set<number>();
  added.iterChangedRanges((_fromA, _toA, from, to) => void (from < to && deliberate.add(from)), true);
  const isNew = ({ name, from }: SyntaxNodeRef): boolean => {
    if (from >= typed.from && from < typed.to) return true;
    const old = before.resolveInner(inverted.mapPos(from, 1), 1);
    return old.name !== name || changes.mapPos(old.from, 1) !== from;
  };
  const isTyped = (mark: SyntaxNode | null): boolean => mark !== null && mark.from < typed.to && mark.to > typed.from;
  const openLiterals = new Map<number, number>();
  const isInOpenLiteral = (at: number): boolean => {
    const line = doc.lineAt(at);
    const start = openLiterals.get(line.from) ?? openLiteralIn(line, tree);
    openLiterals.set(line.from, start);
    return start < at;
  };
  const backslashes: number[] = [];
  const markers = new Set<number>();
  /** The escapes and the spans before these offsets wait for the next round. */
  let [nextEscape, nextSpan] = [0, 0];
  const checkBackslash = (ref: SyntaxNodeRef): void => {
    const { from, node } = ref;
    if (from < nextEscape || from > typed.to || deliberate.has(from)) return;
    const line = doc.lineAt(from);
    const end = line.from + backslashesEnd(line.text, from - line.from);
    const behind = doc.sliceString(end, end + 2);
    if (end === from || (behind.startsWith('|') && isInTable(node)) || !isNew(ref) || isInOpenLiteral(from)) return;
    // Each backslash of a run escapes the next. The last one may escape nothing.
    for (let at = from; at === from || at < Math.min(end, typed.to) - 1; at += 1) backslashes.push(at);
    // The sign that was escaped may now open code or a link.
    nextEscape = isOrdered && /^(?:`|\[\[)/.test(behind) ? line.to : end;
  };
  const checkSpan = ({ from, to, firstChild, lastChild, parent }: SyntaxNode): void => {
    if (from < nextSpan || !(isTyped(firstChild) || isTyped(lastChild)) || isInOpenLiteral(from)) return;
    const signs = operatorAt(state, from);
    for (const at of signs) markers.add(at);
    // The closing marker may now open a deliberate span.
    if (isOrdered && signs.length > 0 && operatorAt(state, to - 1).length === 0) nextSpan = parent?.to ?? to;
  };
  const lineFrom = doc.lineAt(typed.from).from;
  tree.iterate({
    // Text at the start of a line turns a backslash at the end of the line above into a line break.
    from: Math.max(0, (doc.sliceString(lineFrom, typed.from).trim() === '' ? lineFrom : typed.from) - 1),
    to: doc.lineAt(typed.to).to,
    enter(ref) {
      const { name, from, to, node } = ref;
      if (name === 'Escape' || name === 'HardBreak') checkBackslash(ref);
      else if (SPANS.has(name)) checkSpan(node);
      else if (name === 'HeaderMark' && node.parent?.name.startsWith('Setext') === true) {
        if (to - from <= SHORT_UNDERLINE_MAX && from <= typed.to && isNew(ref)) markers.add(from);
      }
    },
  });
  return backslashes.length > 0 ? backslashes : [...markers].toSorted((a, b) => a - b);
}

function backslashesEnd(text: string, from: number): number {
  let end = from;
  while (text[end] === '\\') end += 1;
  return end;
}

/** A table cell writes its own escapes for a bar and for the backslashes before it. */
function isInTable(node: SyntaxNode): boolean {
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

/** The offset of the first backtick or `[[` that is not closed yet. Code and the names of notes have no escapes. */
function openLiteralIn(line: Line, tree: Tree): number {
  const open = [...line.text.matchAll(/`|\[\[/g)].find(({ index }) => {
    const { name } = tree.resolveInner(line.from + index, 1);
    return !['CodeMark', 'InlineCode', 'Escape', 'NoteLinkMark'].includes(name);
  });
  return line.from + (open?.index ?? Infinity);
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
