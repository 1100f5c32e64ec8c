/** Moves the focus between a note's text and its table cells, following the editor's selection. */
import type { Extension } from '@codemirror/state';
import { EditorView, keymap, ViewPlugin, type Command, type ViewUpdate } from '@codemirror/view';
import { spanKeys } from './page-keys.ts';
import { CELL_SCOPE } from './table-cell.ts';
import { fromCell, type TableDom } from './table-dom.ts';

/** The table widgets, by their root element. */
export const shown = new WeakMap<HTMLElement, TableDom>();

export function tablesOf(view: EditorView): readonly TableDom[] {
  return [...view.contentDOM.querySelectorAll<HTMLElement>('.note-frame')].flatMap((dom) => shown.get(dom) ?? []);
}

/** The table that contains the whole selection, including both of its ends. */
function selectedTable(view: EditorView): TableDom | undefined {
  const { from, to } = view.state.selection.main;
  return tablesOf(view).find((table) => table.from <= from && to <= table.to);
}

/** Whether a cell, a button or a temporary line of a table has the focus. */
export function isTableFocused({ contentDOM }: EditorView): boolean {
  const { activeElement } = document;
  return contentDOM.contains(activeElement) && activeElement?.matches('.note-frame *') === true;
}

/** Focuses the cell that contains the selection, or else the text. */
export function focusSelection(view: EditorView): void {
  if (!enter(view, false)) view.focus();
}

/** @param isLast Whether a cursor at the table's edge enters its last row instead of its first. */
function enter(view: EditorView, isLast: boolean): boolean {
  const { main } = view.state.selection;
  const table = selectedTable(view);
  if (table === undefined) return false;
  if (!main.empty || (main.head > table.from && main.head < table.to)) return table.showSelection(main);
  table.focus({ row: isLast ? table.lastRow : 0, column: 0 });
  return true;
}

/** Makes a command apply to the focused cell. At a table's edge, it applies to a new line there. */
export function atCursor(command: Command): Command {
  return (view) => {
    const table = tablesOf(view).some((one) => one.takeSelection()) ? undefined : selectedTable(view);
    const { head, empty } = view.state.selection.main;
    if (table !== undefined && empty && !view.state.readOnly && (head === table.from || head === table.to))
      table.writeBeside(head === table.to ? 1 : -1, '');
    return command(view);
  };
}

/** Records the focus before each update, which may remove the focused table from the page. */
const focusBefore = ViewPlugin.fromClass(
  class {
    wasInTable = false;

    update({ view }: ViewUpdate): void {
      this.wasInTable = isTableFocused(view);
    }
  },
);

function followSelection({ view, state, startState, transactions, selectionSet, focusChanged }: ViewUpdate): void {
  if (selectionSet) showFound(view);
  if (view.plugin(focusBefore)?.wasInTable === true) {
    const isCommand = transactions.some((one) => one.isUserEvent('input') && one.annotation(fromCell) === undefined);
    if (isCommand && isTableFocused(view)) enter(view, false);
    // A table restores the focus to a neighbouring cell first, if it can.
    queueMicrotask(() => document.activeElement === document.body && focusSelection(view));
  } else if ((selectionSet || focusChanged) && view.hasFocus) {
    const table = selectedTable(view);
    const [before, { head }] = [startState.selection.main.head, state.selection.main];
    if (table !== undefined)
      queueMicrotask(() => enter(view, before > table.to || (before >= table.from && head === table.to)));
  }
}

/** A search match inside a table is selected in the hidden Markdown, so highlight its cell. */
function showFound(view: EditorView): void {
  const { from, empty } = view.state.selection.main;
  const selected = empty ? undefined : selectedTable(view);
  for (const table of tablesOf(view)) table.showFound(table === selected ? from - table.from : null);
}

export const cellFocus: Extension = [
  focusBefore,
  EditorView.updateListener.of(followSelection),
  keymap.of(spanKeys.map(({ key, run }) => ({ key, run: atCursor(run), scope: CELL_SCOPE, preventDefault: true }))),
  // The cell's textarea draws the selection.
  EditorView.theme({ '.cm-scroller:has(.note-cell:focus-within) > .cm-selectionLayer': { display: 'none' } }),
];
