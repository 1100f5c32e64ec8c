/** Replaces Markdown tables with editable widgets, and keeps typing beside them from becoming a row. */
import { ensureSyntaxTree, syntaxTree } from '@codemirror/language';
import {
  EditorState,
  Prec,
  StateField,
  type EditorSelection,
  type Extension,
  type Line,
  type Range,
  type Transaction,
} from '@codemirror/state';
import {
  Decoration,
  EditorView,
  keymap,
  WidgetType,
  type Command,
  type DecorationSet,
  type Rect,
} from '@codemirror/view';
import type { Tree } from '@lezer/common';
import { definitionsOf, type Definitions } from '../../../main/shared/links/markdown-definitions.ts';
import type { DrawParts } from './draw.ts';
import { cellFocus, shown, tablesOf } from './table-focus.ts';
import { TableDom } from './table-dom.ts';
import { drawnMarks } from './remote-marks.ts';
import { parseMarkdownTable, type Table } from '../text/table-text.ts';
import { PARSING_MS_MAX } from './editor-syntax.ts';

/** Larger tables stay as Markdown, because each cell needs a textarea. */
const CELLS_MAX = 3_000;

/**
 * Shared by the successive widgets of one table. CodeMirror does not always offer a widget its predecessor's DOM, and new
 * DOM would lose the focused cell's composition and trailing space.
 */
interface Slot {
  dom?: TableDom;
}

class TableWidget extends WidgetType {
  readonly slot: Slot;
  readonly table: Table;
  readonly #isReadOnly: boolean;
  readonly #parts: DrawParts;
  /** A cell's reference links and footnotes depend on the rest of the note. */
  readonly #definitions: Definitions;

  constructor(table: Table, isReadOnly: boolean, parts: DrawParts, definitions: Definitions, slot: Slot) {
    super();
    this.slot = slot;
    this.#definitions = definitions;
    this.table = table;
    this.#isReadOnly = isReadOnly;
    this.#parts = parts;
  }

  override eq(other: TableWidget): boolean {
    return (
      this.slot === other.slot &&
      this.table.text === other.table.text &&
      this.#isReadOnly === other.#isReadOnly &&
      this.#definitions === other.#definitions
    );
  }

  override toDOM(view: EditorView): HTMLElement {
    const kept = this.slot.dom?.root;
    if (kept?.isConnected === true && this.updateDOM(kept)) return kept;
    const table = new TableDom(view, this.table, this.#parts);
    this.slot.dom = table;
    shown.set(table.root, table);
    return table.root;
  }

  override updateDOM(dom: HTMLElement): boolean {
    if (this.slot.dom?.root !== dom) return false;
    this.slot.dom.show(this.table, this.#isReadOnly);
    return true;
  }

  /** The editor handles pastes and dropped files, at the selection that the cell has set. */
  override ignoreEvent(event: Event): boolean {
    const hasFiles = event instanceof DragEvent && event.dataTransfer?.types.includes('Files') === true;
    return !hasFiles && event.type !== 'paste';
  }

  /** Positions the completion list, and scrolls to a cell instead of the whole table. */
  override coordsAt(dom: HTMLElement, offset: number): Rect | null {
    const isInside = offset > 0 && offset < this.table.text.length;
    return isInside ? (shown.get(dom)?.rectAt(offset) ?? null) : null;
  }

  override get estimatedHeight(): number {
    return this.table.rows.length * 36;
  }
}

export function tables(parts: DrawParts): Extension {
  const field = StateField.define<DecorationSet>({
    create: (state) => tablesIn(state, syntaxTree(state), parts, Decoration.none),
    update(found, transaction) {
      const { startState, state } = transaction;
      const isSame =
        !transaction.docChanged &&
        syntaxTree(startState) === syntaxTree(state) &&
        startState.readOnly === state.readOnly;
      if (isSame) return found;
      const moved = found.map(transaction.changes);
      // Parse edited tables now, even on a busy computer, so that typing in a cell sees the current table.
      const tree = ensureSyntaxTree(state, changedUpTo(transaction, moved), PARSING_MS_MAX) ?? syntaxTree(state);
      // Keep the widgets beyond the parsed range, except those whose text was deleted, for example by an undo.
      const below = moved.update({ filter: (from, to) => from >= tree.length && to > from });
      return tablesIn(state, tree, parts, moved).update({ add: rangesOf(below) });
    },
    provide: (from) => EditorView.decorations.from(from),
  });
  /** The table that contains a position, including both of its ends. */
  const at = (state: EditorState, place: number): Range<Decoration> | undefined =>
    rangesOf(state.field(field), place, place)[0];

  const theirs = EditorView.updateListener.of(({ view, state, startState, viewportChanged }) => {
    const marks = state.field(drawnMarks, false) ?? [];
    const isRedrawn = viewportChanged || state.field(field) !== startState.field(field, false);
    if (marks === startState.field(drawnMarks, false) && !(isRedrawn && marks.length > 0)) return;
    for (const table of tablesOf(view)) {
      const start = table.from;
      table.showRemoteMarks(marks.map((mark) => ({ ...mark, from: mark.from - start, to: mark.to - start })));
    }
  });
  return [
    field,
    cellFocus,
    theirs,
    belowLast(at),
    apartFromTables(at),
    Prec.high(
      keymap.of([
        { key: 'Backspace', run: backOver(at) },
        { key: 'Delete', run: forthOver(at) },
      ]),
    ),
  ];
}

type TableAt = (state: EditorState, place: number) => Range<Decoration> | undefined;

/** The end of the last table that the transaction changed, or 0 if it changed none. */
function changedUpTo({ changes }: Transaction, tables: DecorationSet): number {
  let end = 0;
  changes.iterChangedRanges((_from, _to, from, to) =>
    tables.between(from, to, (_start, last) => void (end = Math.max(end, last, to))),
  );
  return end;
}

/** @param before The previous widgets, mapped to this state. */
function tablesIn(state: EditorState, tree: Tree, parts: DrawParts, before: DecorationSet): DecorationSet {
  const taken = new Set<Slot>();
  const takeSlot = (from: number, to: number): Slot => {
    const slots = rangesOf(before, from, to).map(({ value }) => (value.spec as { widget: TableWidget }).widget.slot);
    const slot = slots.find((one) => !taken.has(one)) ?? {};
    taken.add(slot);
    return slot;
  };
  const found: Range<Decoration>[] = [];
  tree.iterate({
    enter({ name, from, to }) {
      if (name === 'Document') return true;
      const table =
        name === 'Table' && state.doc.lineAt(from).from === from ? parseMarkdownTable(state.sliceDoc(from, to)) : null;
      if (table !== null && table.rows.length * table.aligns.length <= CELLS_MAX && state.doc.lineAt(to).to === to) {
        found.push(
          Decoration.replace({
            widget: new TableWidget(table, state.readOnly, parts, definitionsOf(tree), takeSlot(from, to)),
            block: true,
          }).range(from, to),
        );
      }
      return false;
    },
  });
  return Decoration.set(found);
}

function rangesOf(set: DecorationSet, from = 0, to = Number.MAX_SAFE_INTEGER): Range<Decoration>[] {
  const found: Range<Decoration>[] = [];
  set.between(from, to, (start, end, value) => void found.push(value.range(start, end)));
  return found;
}

/** A click below a table at the end of the note opens a temporary line there. */
function belowLast(at: TableAt): Extension {
  return EditorView.domEventHandlers({
    mousedown(event, view) {
      const { length } = view.state.doc;
      const last = [...view.contentDOM.querySelectorAll<HTMLElement>('.note-frame')].at(-1);
      const isBelow =
        event.target === view.contentDOM && last !== undefined && event.clientY > last.getBoundingClientRect().bottom;
      if (!isBelow || view.state.readOnly || at(view.state, length) === undefined) return false;
      event.preventDefault();
      return shown.get(last)?.focusLineBeside(1) ?? false;
    },
  });
}

/** Inserts a blank line when text is typed directly below a table, so that Markdown does not read it as a row. */
function apartFromTables(at: TableAt): Extension {
  return EditorState.transactionFilter.of((transaction) => {
    if (!transaction.docChanged || !transaction.isUserEvent('input') || transaction.isUserEvent('input.table'))
      return transaction;
    const { head, empty } = transaction.startState.selection.main;
    const line = transaction.startState.doc.lineAt(head);
    if (!empty || line.length > 0 || line.from === 0 || at(transaction.startState, line.from - 1) === undefined)
      return transaction;
    const { newDoc } = transaction;
    const written = newDoc.lineAt(line.from);
    if (written.length === 0) return transaction;
    const isTight = written.number < newDoc.lines && newDoc.line(written.number + 1).length > 0;
    return [
      transaction,
      {
        changes: [{ from: line.from, insert: '\n' }, ...(isTight ? [{ from: written.to, insert: '\n' }] : [])],
        sequential: true,
      },
    ];
  });
}

const isEmptyAt = ({ main }: EditorSelection, place: number): boolean => main.empty && main.head === place;

/** Backspace below a table moves into the table, and removes the current line if it is empty. */
function backOver(at: TableAt): Command {
  return (view) => {
    const { state } = view;
    const line = state.doc.lineAt(state.selection.main.head);
    const above = line.number > 1 ? state.doc.line(line.number - 1) : null;
    if (above === null || !isEmptyAt(state.selection, line.from)) return false;
    const isNext = at(state, above.to) !== undefined;
    const isOver = above.length === 0 && above.from > 0 && at(state, above.from - 1) !== undefined;
    return isNext || (isOver && line.length > 0) ? goOver(view, line, isNext ? above.to : above.from - 1) : false;
  };
}

/** Delete above a table moves into the table, and removes the current line if it is empty. */
function forthOver(at: TableAt): Command {
  return (view) => {
    const { state } = view;
    const line = state.doc.lineAt(state.selection.main.head);
    if (!isEmptyAt(state.selection, line.to) || line.to === state.doc.length || at(state, line.to + 1) === undefined)
      return false;
    return goOver(view, line, line.to + 1);
  };
}

function goOver(view: EditorView, line: Line, anchor: number): boolean {
  const isKept = line.length > 0 || view.state.readOnly || line.to === view.state.doc.length;
  const changes = isKept ? undefined : { from: line.from, to: line.to + 1 };
  const place = changes !== undefined && anchor > line.from ? anchor - 1 : anchor;
  view.dispatch({
    ...(changes !== undefined && { changes, userEvent: 'delete' }),
    selection: { anchor: place },
    scrollIntoView: true,
  });
  return true;
}
