/** The DOM of one table cell: its formatted text, and the textarea that replaces it while it has the focus. */
import { runScopeHandlers, type EditorView } from '@codemirror/view';
import type { Place } from '../text/table-match.ts';
import { toWritten } from '../../../main/shared/markdown-table.ts';
import { toRead } from '../text/table-text.ts';
import { mapOffset } from '../text/rebase.ts';
import { applySplices, typedSplices } from '../text/unsaved.ts';
import { colorOf } from '../../ui/people/hue.ts';
import { markTracked } from '../../ui/keyboard/undo-command.ts';
import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

/** The scope of the key bindings that work in a table. The editor's others would edit its hidden Markdown. */
export const CELL_SCOPE = 'note-cell';

/** Runs a shortcut that was pressed in a table. Undo and redo cover the whole note. */
export function runShortcut(view: EditorView, event: KeyboardEvent): boolean {
  const isUndo = !event.altKey && ['z', 'y'].includes(shortcutKey(event));
  return runScopeHandlers(view, event, isUndo ? 'editor' : CELL_SCOPE);
}

export function newCell(isHeader: boolean): HTMLElement {
  const cell = createElementWithClass(isHeader ? 'th' : 'td', '');
  const field = createElementWithClass('textarea', '');
  cell.dir = 'auto';
  field.dir = 'auto';
  field.rows = 1;
  markTracked(field);
  const frame = createElementWithClass('div', 'note-cell');
  frame.append(createElementWithClass('div', 'note-words'), field);
  cell.append(frame);
  return cell;
}

/** Marks the cell that a teammate is editing, or clears the mark. */
export function markCell(cell: HTMLElement, name: string | undefined): void {
  cell.classList.toggle('note-theirs', name !== undefined);
  cell.style.setProperty('--ink', name === undefined ? null : colorOf(name));
  cell.title = name ?? '';
}

/** Cells are stored trimmed, so a focused field keeps the spaces around its text. Its selection follows the change. */
export function showText(field: HTMLTextAreaElement, text: string): void {
  const before = field.dataset['of'] ?? '';
  field.dataset['of'] = text;
  if (document.activeElement !== field) {
    if (field.value !== text) field.value = text;
    return;
  }
  const { value, selectionStart, selectionEnd } = field;
  const typed = toRead(toWritten(value).trim());
  if (text === before || text === typed) return;
  const lead = leadOf(field);
  const splices = typedSplices(typed, text).map((one) => ({ ...one, from: one.from + lead, to: one.to + lead }));
  field.value = applySplices(value, splices);
  field.setSelectionRange(mapOffset(splices, selectionStart, true), mapOffset(splices, selectionEnd, true));
}

/** The field's selection, as offsets into its text without leading spaces. */
export function selectionIn(field: HTMLTextAreaElement): readonly [anchor: number, head: number] {
  const lead = leadOf(field);
  const [start, end] = [Math.max(0, field.selectionStart - lead), Math.max(0, field.selectionEnd - lead)];
  return field.selectionDirection === 'backward' ? [end, start] : [start, end];
}

/** The number of leading spaces. A newline is stored as `<br>`, and so is part of the text. */
function leadOf({ value }: HTMLTextAreaElement): number {
  return /^[^\S\n]*/.exec(value)?.[0].length ?? 0;
}

export function fieldIn(cell: Element | null | undefined): HTMLTextAreaElement | null {
  return cell?.querySelector('textarea') ?? null;
}

export function cellPositionOf(target: EventTarget | null): Place | undefined {
  const cell = target instanceof Element ? target.closest('td, th') : null;
  const row = cell?.parentElement;
  return cell instanceof HTMLTableCellElement && row instanceof HTMLTableRowElement
    ? { row: row.rowIndex, column: cell.cellIndex }
    : undefined;
}

/** Replaces the siblings of an element with those at the other indexes of `all`. The element keeps its focus. */
export function rebuildAround(kept: Element, all: readonly Element[], index: number): void {
  for (const sibling of [...(kept.parentElement?.children ?? [])]) if (sibling !== kept) sibling.remove();
  kept.before(...all.slice(0, index));
  kept.after(...all.slice(index + 1));
}

export function createElementWithClass<Name extends keyof HTMLElementTagNameMap>(
  name: Name,
  className: string,
): HTMLElementTagNameMap[Name] {
  const made = document.createElement(name);
  if (className !== '') made.className = className;
  return made;
}
