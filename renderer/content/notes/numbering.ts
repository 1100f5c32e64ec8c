/**
 * Renumbers a list that counts 1, 2, 3 or repeats `1.`, in the transaction that adds, moves or deletes an item. Other
 * numbers, such as `3.` and `4.` of two dates, stay. Typing, pasting, undo and teammates' edits renumber nothing.
 */
import { ensureSyntaxTree } from '@codemirror/language';
import {
  EditorState,
  MapMode,
  type ChangeSet,
  type ChangeSpec,
  type Extension,
  type Text,
  type Transaction,
} from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { markersOf } from '../../../main/shared/links/list-numbers.ts';
import { PARSING_MS_MAX } from './editor-syntax.ts';
import { isEnter, isEntering } from './typing-run.ts';

/** A list is renumbered at least this far beyond the cursor. */
const LIST_CHARS_MAX = 50_000;

interface Item {
  /** The range of the digits. The `.` or `)` at `to` identifies the item across an edit. */
  readonly from: number;
  readonly to: number;
  readonly number: number;
  /** The number of list items around the item. */
  readonly depth: number;
  /** The number at which its list counts on: 1, or the next number of a list above that text has interrupted. */
  readonly start: number;
  /** The end of the item's last line. */
  readonly end: number;
}

type List = readonly Item[];

/** An item's place before the edit. */
interface Former {
  readonly depth: number;
  readonly start: number;
  /** Its list counted 1, 2, 3 without a gap. */
  readonly counts: boolean;
  /** All items of its list had the number 1, and the page counted them. */
  readonly repeats: boolean;
  /** The new offsets of all items of its list, `null` for deleted items. `index` is the item's own place among them. */
  readonly siblings: readonly (number | null)[];
  readonly index: number;
}

const renumbering = EditorState.transactionFilter.of((transaction) => {
  if (!mayMoveItems(transaction) || isWithinText(transaction)) return transaction;
  const { startState, changes } = transaction;
  // An item beyond the parsed part would pass for a new one.
  const parsedTo = Math.min(startState.doc.length, startState.selection.main.to + LIST_CHARS_MAX);
  const startTree = ensureSyntaxTree(startState, parsedTo, PARSING_MS_MAX);
  if (startTree === null) return transaction;
  const { from, to } = surroundings(startTree, changes);
  const before = listsIn(startState, startTree, from, to);
  if (before.length === 0) return transaction;
  const edited = restoredDigits(before, transaction);
  // The user is changing a number. Enter, however, renumbers the items below it in any list.
  if (edited.length > 0 && !isEnter(transaction)) return transaction;
  const restored = transaction.state.changes([edited, restoredStarts(before, changes)]);
  const { state } = restored.empty ? transaction : transaction.state.update({ changes: restored, filter: false });
  const all = changes.compose(restored);
  const tree = ensureSyntaxTree(state, all.mapPos(to, 1), PARSING_MS_MAX);
  if (tree === null) return transaction;
  const lists = listsIn(state, tree, all.mapPos(from, -1), all.mapPos(to, 1));
  const formers = formersOf(before, all);
  const depths = new Map(lists.flat().map((item) => [item.to, item.depth]));
  const renumbered = lists.flatMap((list) => {
    const numbers = numbersOf(list, formers, depths);
    return list.flatMap((item, index) => withNumber(state, item, numbers[index] ?? item.number));
  });
  const added = restored.compose(state.changes(renumbered));
  return added.empty ? transaction : [transaction, { changes: added, sequential: true }];
});

/** After `3. May` and Enter, an entered `28. ` replaces the automatic `4. `. A list from 1 keeps its number. */
const ownNumber = EditorState.transactionFilter.of((transaction) => {
  if (!transaction.docChanged || !isEntering(transaction)) return transaction;
  const { startState, changes, newDoc } = transaction;
  const line = startState.doc.lineAt(startState.selection.main.head);
  const [, lead = '', marker] = /^([ >]*)(\d+[.)] )(?:\d+[.)])?$/.exec(line.text) ?? [];
  const from = line.from + lead.length;
  if (marker === undefined || changes.touchesRange(0, from + marker.length - 1) !== false) return transaction;
  const to = from + marker.length;
  if (!/^\d{1,9}[.)] /.test(newDoc.sliceString(to, newDoc.lineAt(to).to))) return transaction;
  const tree = ensureSyntaxTree(startState, line.to, PARSING_MS_MAX);
  const lists = tree === null ? [] : listsIn(startState, tree, from, to);
  const list = lists.find((items) => items.slice(1).some((item) => item.from === from));
  if (list === undefined || counts(list) || list.every(({ number }) => number === 1)) return transaction;
  return [transaction, { changes: { from, to }, sequential: true }];
});

export const numbering: Extension = [renumbering, ownNumber];

function mayMoveItems(transaction: Transaction): boolean {
  const isCommand = ['input.indent', 'input.format', 'delete', 'move.line'].some((event) =>
    transaction.isUserEvent(event),
  );
  return transaction.docChanged && (isCommand || isEnter(transaction));
}

/** True if every change lies after a letter in its line, or in a number that is no marker, such as `8.25`. */
function isWithinText({ changes, startState: { doc } }: Transaction): boolean {
  let isWithin = true;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const line = doc.lineAt(from);
    const sign = /^[\s>]*\d+[.)](?:\s|$)/.test(line.text) ? /\p{L}/u : /[\p{L}\d]/u;
    isWithin &&= to <= line.to && inserted.lines === 1 && sign.test(line.text.slice(0, from - line.from));
  });
  return isWithin;
}

/** The changed top-level blocks and their neighbours, which an edit can join to them. */
function surroundings({ topNode }: Tree, changes: ChangeSet): { readonly from: number; readonly to: number } {
  let [from, to] = [Infinity, 0];
  changes.iterChangedRanges((fromA, toA) => ([from, to] = [Math.min(from, fromA), toA]));
  const [first, last] = [topNode.childBefore(from), topNode.childAfter(to)];
  return { from: (first?.prevSibling ?? first)?.from ?? 0, to: (last?.nextSibling ?? last)?.to ?? to };
}

function listsIn({ doc }: EditorState, tree: Tree, from: number, to: number): readonly List[] {
  const lists: List[] = [];
  const itemsOf = (list: SyntaxNode): List => {
    let depth = 0;
    for (let node = list.parent; node !== null; node = node.parent) if (node.name === 'ListItem') depth += 1;
    const start = startOf(doc, list);
    return list.getChildren('ListItem').flatMap(({ firstChild: mark, to: end }) => {
      if (mark === null) return [];
      return {
        from: mark.from,
        to: mark.to - 1,
        number: Number(doc.sliceString(mark.from, mark.to - 1)),
        depth,
        start,
        end,
      };
    });
  };
  tree.iterate({
    from,
    to,
    enter(block) {
      if (block.name === 'OrderedList') lists.push(itemsOf(block.node));
      return block.type.is('BlockContext');
    },
  });
  return lists;
}

/** The list's first number if the lists above count up to it from 1, or else 1. */
function startOf(doc: Text, list: SyntaxNode): number {
  const numbersIn = (node: SyntaxNode): number[] =>
    markersOf(node).map(({ from, to }) => Number(doc.sliceString(from, to - 1)));
  const [start = 1] = numbersIn(list);
  let next = start;
  for (let above = list.prevSibling; above !== null && next > 1; above = above.prevSibling)
    for (const number of above.name === 'OrderedList' ? numbersIn(above).toReversed() : []) {
      next -= 1;
      if (number !== next) return 1;
    }
  return next === 1 ? start : 1;
}

function mapped({ to }: Item, changes: ChangeSet): number | null {
  return changes.mapPos(to, 1, MapMode.TrackAfter);
}

function counts(list: List): boolean {
  return list.every(({ number, start }, index) => number === start + index);
}

/** The changes that give each remaining item its former digits. */
function restoredDigits(before: readonly List[], { startState, changes, newDoc }: Transaction): readonly ChangeSpec[] {
  return before.flat().flatMap((item) => {
    const to = mapped(item, changes);
    if (to === null) return [];
    const digits = /\d*$/.exec(newDoc.sliceString(newDoc.lineAt(to).from, to))?.[0] ?? '';
    const insert = startState.sliceDoc(item.from, item.to);
    return digits === insert ? [] : { from: to - digits.length, to, insert };
  });
}

/**
 * Gives the start of a list to the first item that the edit leaves. This precedes parsing, because directly below text
 * only `1.` starts a list.
 */
function restoredStarts(before: readonly List[], changes: ChangeSet): readonly ChangeSpec[] {
  return before.flatMap((list) => {
    const index = list.findIndex((item) => mapped(item, changes) !== null);
    const item = list[index];
    if (item === undefined || index === 0 || !counts(list)) return [];
    const to = changes.mapPos(item.to, 1);
    const isWhole = changes.mapPos(item.from, 1, MapMode.TrackAfter) === to - (item.to - item.from);
    return isWhole ? { from: to - (item.to - item.from), to, insert: String(item.start) } : [];
  });
}

/** The former places of the remaining items, by the new offset of their `.` or `)`. */
function formersOf(before: readonly List[], changes: ChangeSet): ReadonlyMap<number, Former> {
  const formers = new Map<number, Former>();
  for (const list of before) {
    const siblings = list.map((item) => mapped(item, changes));
    const kind = { counts: counts(list), repeats: list.length > 1 && list.every(({ number }) => number === 1) };
    for (const [index, { depth, start }] of list.entries()) {
      const at = siblings[index] ?? null;
      if (at !== null) formers.set(at, { ...kind, depth, start, siblings, index });
    }
  }
  return formers;
}

/** @param depths The depths of all items after the edit, by the offset of their `.` or `)`. */
function numbersOf(
  list: List,
  formers: ReadonlyMap<number, Former>,
  depths: ReadonlyMap<number, number>,
): readonly number[] {
  const oldest = list.map(({ to }) => formers.get(to)).find((former) => former !== undefined);
  const numbers: number[] = [];
  for (const { to, number, depth } of list) {
    const former = formers.get(to);
    const previous = numbers.at(-1);
    const origin = former ?? oldest;
    if (origin === undefined || !(origin.counts || origin.repeats)) numbers.push(number);
    else if (oldest?.repeats === true && oldest.depth === depth) numbers.push(1);
    else if (previous !== undefined) numbers.push(previous + 1);
    else if (former === undefined || former.depth < depth) numbers.push(1);
    else {
      // A list that text has split in two keeps counting.
      const earlier = former.siblings.slice(0, former.index).filter((at) => at !== null && depths.get(at) === depth);
      numbers.push((former.depth === depth ? former.start : 1) + earlier.length);
    }
  }
  return numbers;
}

/** A longer number also indents the item's other lines, which would otherwise leave the item. */
function withNumber({ doc }: EditorState, { from, to, number, end }: Item, next: number): readonly ChangeSpec[] {
  if (next === number) return [];
  const changes: ChangeSpec[] = [{ from, to, insert: String(next) }];
  const growth = String(next).length - (to - from);
  const first = doc.lineAt(from);
  for (let at = first.number + 1; growth > 0 && at <= doc.lineAt(end).number; at += 1) {
    const line = doc.line(at);
    if (line.text[from - first.from] === ' ')
      changes.push({ from: line.from + from - first.from, insert: ' '.repeat(growth) });
  }
  return changes;
}
