/**
 * Keeps entered text visible as it was entered. If an edit makes markup by accident, the same transaction adds a
 * backslash escape. The parser stays CommonMark, so other programs read the same text.
 */
import { ensureSyntaxTree, indentService, syntaxTree } from '@codemirror/language';
import {
  EditorState,
  MapMode,
  RangeSet,
  type ChangeDesc,
  type ChangeSet,
  type Extension,
  type Transaction,
} from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import type { SyntaxNode, Tree } from '@lezer/common';
import type { Span } from '../../../main/shared/span.ts';
import { Accidents, type Origins } from './accidents.ts';
import { PARSING_MS_MAX } from './editor-syntax.ts';
import { isTextEdit, mapOffsets, mapRun, plainPaste, runAfter, setEscapes, typingRun, type Run } from './typing-run.ts';

/** An escape changes how the rest of its paragraph parses, so escapes are added in rounds. Each halves the marks. */
const ROUNDS_MAX = 48;

/** The escapes of a run are chosen anew at each keystroke, because `**a*` is an accident until it becomes `**a**`. */
const escaping = EditorState.transactionFilter.of((transaction) => {
  // Changing the text during a composition would end the composition.
  if (!isTextEdit(transaction) || transaction.isUserEvent('input.type.compose')) return transaction;
  const run = runAfter(transaction.startState.field(typingRun), transaction);
  const escaped = run === null ? undefined : withEscapes(transaction, run);
  if (run === null || escaped === undefined) return transaction;
  const changes = changesBetween(transaction.state, run.escapes, escaped);
  if (changes.empty) return transaction;
  return [transaction, { changes, sequential: true }, { effects: setEscapes.of(escaped), sequential: true }];
});

/** Code and the name of a note would show the hidden backslashes of the text that their closing mark encloses. */
const unescaping = EditorState.transactionFilter.of((transaction) => {
  const { startState, changes, newDoc, newSelection } = transaction;
  const { head } = newSelection.main;
  if (!transaction.isUserEvent('input.type') || !/[`\]]/.test(newDoc.sliceString(head - 1, head))) return transaction;
  const line = startState.doc.lineAt(startState.selection.main.head);
  const hidden = mapOffsets(escapesIn(startState, line), changes);
  if (hidden.length === 0) return transaction;
  const { state } = transaction;
  const pair = ensureSyntaxTree(state, newDoc.lineAt(head).to, PARSING_MS_MAX)?.resolve(head, -1).parent;
  if (pair?.to !== head || !['InlineCode', 'NoteLink', 'NotePicture'].includes(pair.name)) return transaction;
  const enclosed = hidden.filter((at) => pair.from < at && at < head);
  return [transaction, { changes: removal(state, enclosed), sequential: true }];
});

/** The changes from one list of backslashes to another. A backslash that stays is no change. */
function changesBetween(state: EditorState, old: readonly number[], next: readonly number[]): ChangeSet {
  const plainOffsets = (escapes: readonly number[]): Set<number> => new Set(escapes.map((at, index) => at - index));
  const [had, wanted] = [plainOffsets(old), plainOffsets(next)];
  const fromPlain = removal(state, old).invertedDesc;
  return state.changes([
    removal(
      state,
      old.filter((at, index) => !wanted.has(at - index)),
    ),
    [...wanted].filter((at) => !had.has(at)).map((at) => ({ from: fromPlain.mapPos(at), insert: '\\' })),
  ]);
}

function removal(state: EditorState, offsets: readonly number[]): ChangeSet {
  return state.changes(offsets.map((from) => ({ from, to: from + 1 })));
}

/** The offsets of the run's backslashes in the resulting text; `undefined` if the parser takes too long. */
function withEscapes(transaction: Transaction, begun: Run): readonly number[] | undefined {
  const parsingMs = transaction.annotation(plainPaste) ? Infinity : PARSING_MS_MAX;
  const parse = (state: EditorState, at: number): Tree | null =>
    ensureSyntaxTree(state, state.doc.lineAt(at).to, parsingMs);
  let { state } = transaction;
  let [run, changes, range] = [begun, transaction.changes.desc, rangeOf(transaction, begun)];
  const apply = (set: ChangeSet): void => {
    state = applyAsOne(state, set);
    [run, changes] = [mapRun(run, set), changes.composeDesc(set)];
    range = { from: set.mapPos(range.from, -1), to: set.mapPos(range.to, 1) };
  };
  apply(removal(state, run.escapes));
  for (let round = 0; round < ROUNDS_MAX; round += 1) {
    const tree = parse(state, range.to);
    if (tree === null) return undefined;
    const blocks = { from: blockAt(tree, range.from, -1).from, to: blockAt(tree, range.to, 1).to };
    const previous = parse(transaction.startState, changes.invertedDesc.mapPos(blocks.to, 1));
    if (previous === null) return undefined;
    const signs = new Accidents(state, tree, originsOf(run, previous, changes)).signsIn(blocks);
    if (signs.length === 0) break;
    apply(state.changes(signs.map((from) => ({ from, insert: '\\' }))));
    run = { ...run, escapes: [...run.escapes, ...signs.map((at, index) => at + index)].toSorted((a, b) => a - b) };
  }
  return run.escapes;
}

/** The range of the edit and of its run. */
function rangeOf({ changes }: Transaction, { entered, escapes }: Run): Span {
  let from = Math.min(entered[0]?.from ?? Infinity, escapes[0] ?? Infinity, changes.newLength);
  let to = Math.max(entered.at(-1)?.to ?? 0, escapes.at(-1) ?? 0);
  changes.iterChangedRanges((_fromA, _toA, fromB, toB) => ([from, to] = [Math.min(from, fromB), Math.max(to, toB)]));
  return { from: Math.min(from, to), to };
}

/** The paragraph, heading, table or code block at an offset, or else the offset itself. */
function blockAt(tree: Tree, at: number, side: -1 | 1): Span {
  for (const way of [side, -side] as (-1 | 1)[])
    for (let node: SyntaxNode | null = tree.resolve(at, way); node !== null; node = node.parent)
      if (node.type.is('LeafBlock') || node.name === 'Task' || node.name === 'TableRow') return node;
  return { from: at, to: at };
}

/** CodeMirror copies a line for each change in it, so many small changes are applied as one. */
function applyAsOne(state: EditorState, changes: ChangeSet): EditorState {
  let [from, to, insert] = [-1, -1, ''];
  changes.iterChanges((fromA, toA, _fromB, _toB, inserted) => {
    if (from < 0) [from, to] = [fromA, fromA];
    insert += state.sliceDoc(to, fromA) + inserted.toString();
    to = toA;
  });
  return from < 0 ? state : state.update({ changes: { from, to, insert }, filter: false }).state;
}

/** @param previous The syntax before the transaction. `changes` lead from there to the present text. */
function originsOf(run: Run, previous: Tree, changes: ChangeDesc): Origins {
  const added = new Set(run.escapes);
  const [wasMarkup, wasJustMarkup] = [markupIn(run.base, run.changes), markupIn(previous, changes)];
  return {
    isEntered: (at) => spanAt(run.entered, at) !== undefined,
    isAdded: (at) => added.has(at),
    wasMarkup,
    hasPartner: (at) => hasPartner(run, at),
    isKept: (at, name) => spanAt(run.made, at) !== undefined || wasJustMarkup(at, name) || wasMarkup(at, name),
  };
}

function hasPartner({ base, changes }: Run, at: number): boolean {
  const mark = base.resolve(changes.invertedDesc.mapPos(at, 1), 1);
  const { firstChild, lastChild } = mark.parent ?? {};
  const partner = firstChild?.from === mark.from ? lastChild : firstChild;
  const survives = (sign: number): boolean => changes.mapPos(sign, 1, MapMode.TrackAfter) !== null;
  return partner !== null && partner !== undefined && survives(partner.from) && survives(partner.to - 1);
}

/** Looks a sign of the present text up in an earlier syntax tree. */
function markupIn(tree: Tree, changes: ChangeDesc): Origins['wasMarkup'] {
  const kept: (Span & { readonly shift: number })[] = [];
  changes.iterGaps((fromA, from, length) => kept.push({ from, to: from + length, shift: fromA - from }));
  return (at, name) => {
    const shift = spanAt(kept, at)?.shift;
    if (shift === undefined) return false;
    const node = tree.resolve(at + shift, 1);
    // The second backslash of `\\` is text.
    return (node.name === name && (name !== 'Escape' || node.from === at + shift)) || node.parent?.name === name;
  };
}

/** @param spans In ascending order. */
function spanAt<T extends Span>(spans: readonly T[], at: number): T | undefined {
  let [low, high] = [0, spans.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((spans[middle]?.to ?? 0) <= at) low = middle + 1;
    else high = middle;
  }
  const span = spans[low];
  return span !== undefined && span.from <= at ? span : undefined;
}

/** Escapes the accidents of a composition once the editor has taken over its text. */
const afterComposition = EditorView.domEventObservers({
  compositionend(_, view) {
    requestAnimationFrame(() => {
      if (!view.compositionStarted && view.state.field(typingRun, false)) view.dispatch({ userEvent: 'input.type' });
    });
  },
});

/** The offsets of the escapes that the page shows as one character. */
export function escapesIn(state: EditorState, { from, to }: Span, withTables = false): readonly number[] {
  const found: number[] = [];
  syntaxTree(state).iterate({
    from,
    to,
    enter(node) {
      if (node.name === 'Escape' && node.from >= from && node.to <= to) found.push(node.from);
      return withTables || node.name !== 'Table';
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

/** Enter keeps the line's indentation. The HTML parser would indent the line after a `<b>`. */
const plainIndentation = indentService.of(() => null);

/** Transaction filters run from last to first. */
export const typedText: Extension = [typingRun, unescaping, escaping, afterComposition, plainIndentation, wholeEscapes];
