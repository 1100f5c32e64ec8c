/**
 * Renumbers an ordered list in the transaction of the user's edit. An item that followed its predecessor's number keeps
 * following; numbers that the author chose, such as `24.` and `31.`, stay. Undo and teammates' edits renumber nothing.
 */
import { ensureSyntaxTree } from '@codemirror/language';
import {
  EditorState,
  MapMode,
  type ChangeSet,
  type ChangeSpec,
  type Extension,
  type Transaction,
} from '@codemirror/state';
import type { SyntaxNode, Tree } from '@lezer/common';
import { PARSING_MS_MAX } from './editor-syntax.ts';

/** A list is renumbered at least this far beyond the cursor. */
const LIST_CHARS_MAX = 50_000;

interface Item {
  /** The range of the digits. The `.` or `)` at `to` identifies the item across an edit. */
  readonly from: number;
  readonly to: number;
  readonly number: number;
  /** The number of list items around the item. */
  readonly depth: number;
  /** The end of the item's last line. */
  readonly end: number;
}

type List = readonly Item[];

/** An item's place before the edit. */
interface Former {
  readonly depth: number;
  /** The item was the first of its list, or one higher than its predecessor. */
  readonly follows: boolean;
  /** All items of its list had the same number, and the page counted them. */
  readonly repeats: boolean;
  /** The first number of its list. */
  readonly start: number;
  /** The new offsets of all items of its list, `null` for deleted items. `index` is the item's own place among them. */
  readonly siblings: readonly (number | null)[];
  readonly index: number;
  /** The edit changed the item's digits. */
  readonly isEdited: boolean;
}

export const numbering: Extension = EditorState.transactionFilter.of((transaction) => {
  if (!isOwnEdit(transaction) || isWithinText(transaction)) return transaction;
  const { startState, changes } = transaction;
  // An item beyond the parsed part would pass for a new one.
  const parsedTo = Math.min(startState.doc.length, startState.selection.main.to + LIST_CHARS_MAX);
  const startTree = ensureSyntaxTree(startState, parsedTo, PARSING_MS_MAX);
  if (startTree === null) return transaction;
  const { from, to } = surroundings(startTree, changes);
  const before = listsIn(startState, startTree, from, to);
  if (before.length === 0) return transaction;
  const restored = transaction.state.changes(restoredStarts(before, changes));
  const { state } = restored.empty ? transaction : transaction.state.update({ changes: restored, filter: false });
  const all = changes.compose(restored);
  const tree = ensureSyntaxTree(state, all.mapPos(to, 1), PARSING_MS_MAX);
  if (tree === null) return transaction;
  const lists = listsIn(state, tree, all.mapPos(from, -1), all.mapPos(to, 1));
  const formers = formersOf(before, transaction, restored);
  const depths = new Map(lists.flat().map((item) => [item.to, item.depth]));
  const isTyped = transaction.isUserEvent('input.type');
  const renumbered = lists.flatMap((list) => {
    const numbers = numbersOf(list, formers, depths, isTyped);
    return list.flatMap((item, index) => withNumber(state, item, numbers[index] ?? item.number));
  });
  const added = restored.compose(state.changes(renumbered));
  return added.empty ? transaction : [transaction, { changes: added, sequential: true }];
});

function isOwnEdit(transaction: Transaction): boolean {
  const isOwn = ['input', 'delete', 'move'].some((event) => transaction.isUserEvent(event));
  return transaction.docChanged && isOwn && !transaction.isUserEvent('input.type.compose');
}

/** True if every change lies after a letter in its line, and so leaves all markers and line breaks alone. */
function isWithinText({ changes, startState: { doc } }: Transaction): boolean {
  let isWithin = true;
  changes.iterChanges((from, to, _fromB, _toB, inserted) => {
    const line = doc.lineAt(from);
    isWithin &&= to <= line.to && inserted.lines === 1 && /\p{L}/u.test(line.text.slice(0, from - line.from));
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
    return list.getChildren('ListItem').flatMap(({ firstChild: mark, to: end }) => {
      if (mark === null) return [];
      return { from: mark.from, to: mark.to - 1, number: Number(doc.sliceString(mark.from, mark.to - 1)), depth, end };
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

function mapped({ to }: Item, changes: ChangeSet): number | null {
  return changes.mapPos(to, 1, MapMode.TrackAfter);
}

function follows(list: List, index: number): boolean {
  return index === 0 || list[index]?.number === (list[index - 1]?.number ?? 0) + 1;
}

/**
 * Gives the start of a list to the first item that the edit leaves. This precedes parsing, because directly below text
 * only `1.` starts a list.
 */
function restoredStarts(before: readonly List[], changes: ChangeSet): readonly ChangeSpec[] {
  return before.flatMap((list) => {
    const index = list.findIndex((item) => mapped(item, changes) !== null);
    const [first, item] = [list[0], list[index]];
    if (first === undefined || item === undefined || index === 0 || !follows(list, index)) return [];
    const to = changes.mapPos(item.to, 1);
    const isWhole = changes.mapPos(item.from, 1, MapMode.TrackAfter) === to - (item.to - item.from);
    return isWhole ? { from: to - (item.to - item.from), to, insert: String(first.number) } : [];
  });
}

/** The former places of the remaining items, by the new offset of their `.` or `)`. */
function formersOf(
  before: readonly List[],
  { startState, changes, newDoc }: Transaction,
  restored: ChangeSet,
): ReadonlyMap<number, Former> {
  const formers = new Map<number, Former>();
  const all = changes.compose(restored);
  for (const list of before) {
    const siblings = list.map((item) => mapped(item, all));
    const start = list[0]?.number ?? 1;
    const repeats = list.length > 1 && list.every(({ number }) => number === start);
    for (const [index, item] of list.entries()) {
      const at = siblings[index] ?? null;
      if (at === null) continue;
      const to = changes.mapPos(item.to, 1);
      const digits = /\d*$/.exec(newDoc.sliceString(newDoc.lineAt(to).from, to))?.[0];
      const isEdited = digits !== startState.sliceDoc(item.from, item.to);
      formers.set(at, { depth: item.depth, follows: follows(list, index), repeats, start, siblings, index, isEdited });
    }
  }
  return formers;
}

/** @param depths The depths of all items after the edit, by the offset of their `.` or `)`. */
function numbersOf(
  list: List,
  formers: ReadonlyMap<number, Former>,
  depths: ReadonlyMap<number, number>,
  isTyped: boolean,
): readonly number[] {
  const oldest = list.map(({ to }) => formers.get(to)).find((former) => former !== undefined);
  const numbers: number[] = [];
  for (const { to, number, depth } of list) {
    const former = formers.get(to);
    const previous = numbers.at(-1);
    if (oldest === undefined || (former === undefined ? isTyped : former.isEdited)) numbers.push(number);
    else if (oldest.repeats && oldest.depth === depth) numbers.push(oldest.start);
    else if (former !== undefined && former.depth === depth && !former.follows) numbers.push(number);
    else if (previous !== undefined) numbers.push(previous + 1);
    else if (former === undefined) numbers.push(oldest.start);
    else if (former.depth < depth) numbers.push(1);
    else {
      // A list that text has split in two keeps counting.
      const earlier = former.siblings.slice(0, former.index).filter((at) => at !== null && depths.get(at) === depth);
      numbers.push(former.start + earlier.length);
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
