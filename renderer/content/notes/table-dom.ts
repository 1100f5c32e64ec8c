/**
 * The editable table widget. Each cell is a textarea whose edits are written to the note's Markdown. The editor's
 * selection follows the focused cell's, so that commands, pastes and uploads apply to that cell.
 */
import { completionKeymap, completionStatus } from '@codemirror/autocomplete';
import { Annotation, EditorSelection, type SelectionRange } from '@codemirror/state';
import { syntaxTree } from '@codemirror/language';
import type { EditorView } from '@codemirror/view';
import { apply, changesFromSplices, trimmed, type Splice } from '../../../main/shared/merge/changes.ts';
import { definitionsOf, type Definitions } from '../../../main/shared/links/markdown-definitions.ts';
import { draw, type DrawParts } from './draw.ts';
import { LineBeside } from './line-beside.ts';
import {
  createElementWithClass,
  runShortcut,
  fieldIn,
  markCell,
  newCell,
  cellPositionOf,
  rebuildAround,
  selectionIn,
  showText,
} from './table-cell.ts';
import { placeAfter, type Place } from '../text/table-match.ts';
import { pastedCells } from './pasting.ts';
import { inlinePiecesOf } from './pieces.ts';
import { remeasure } from './remeasure.ts';
import type { DrawnMark } from './remote-marks.ts';
import { showAdditions } from './table-additions.ts';
import { previewAt, previewTable, type TablePreview } from './table-preview.ts';
import { cellAt, parseMarkdownTable, type Table } from '../text/table-text.ts';
import {
  addColumn,
  addRow,
  cellOffset,
  removeColumn,
  removeRow,
  setCell,
  withCells,
  writtenOffset,
} from '../text/table-splices.ts';
import { t } from './messages.ts';

const drawnWith = new WeakMap<Element, Definitions>();

/** Marks a transaction that a table widget dispatched. */
export const fromCell = Annotation.define<true>();

/** The keys that operate an open completion list. */
const COMPLETION_KEYS: ReadonlySet<string> = new Set(['ArrowUp', 'ArrowDown', 'Enter', 'Escape']);

type Edge = 'left' | 'right';
/** Where the cursor enters a cell. `all` selects its text. */
type Cursor = Edge | 'end' | 'all';

const ACTIONS = [
  ['addRow', (table: Table, { row }: Place) => addRow(table, row), { row: 1, column: 0 }],
  ['addColumn', (table: Table, { column }: Place) => addColumn(table, column), { row: 0, column: 1 }],
  ['removeRow', (table: Table, { row }: Place) => removeRow(table, row), { row: 0, column: 0 }],
  ['removeColumn', (table: Table, { column }: Place) => removeColumn(table, column), { row: 0, column: 0 }],
] as const;

export class TableDom {
  readonly root = createElementWithClass('div', 'note-frame');
  readonly #view: EditorView;
  readonly #parts: DrawParts;
  readonly #grid = createElementWithClass('table', '');
  #table: Table;
  #isReadOnly = false;
  #preview: TablePreview | undefined;
  /** The user typed while `#table` was out of date, so the input still has to be applied. */
  #hasPendingInput = false;
  /** True while an edit of this widget is being applied. */
  #isEditing = false;
  /** The cell that last had the focus. */
  #at: Place = { row: 0, column: 0 };
  readonly #above: LineBeside;
  readonly #below: LineBeside;

  constructor(view: EditorView, table: Table, parts: DrawParts) {
    this.#view = view;
    this.#parts = parts;
    this.#table = table;
    const scroller = createElementWithClass('div', 'note-scroll');
    scroller.append(this.#grid);
    this.#above = new LineBeside(
      view,
      'above',
      (words) => this.writeBeside(-1, words),
      () => this.#goTo(this.#at),
    );
    this.#below = new LineBeside(
      view,
      'below',
      (words) => this.writeBeside(1, words),
      () => this.#goTo(this.#at),
    );
    this.root.append(this.#above.field, scroller, this.#bar(), this.#below.field);
    this.#grid.addEventListener('keydown', (event) => this.#onKey(event));
    this.#grid.addEventListener('beforeinput', (event) => this.#onBeforeInput(event));
    this.#grid.addEventListener('input', () => this.#onInput());
    this.#grid.addEventListener('paste', (event) => this.#onPaste(event));
    this.#grid.addEventListener('dragover', (event) => {
      if (!this.#isReadOnly) event.preventDefault();
    });
    this.#grid.addEventListener('drop', (event) => this.#onDrop(event));
    this.#grid.addEventListener('focusin', (event) => {
      this.#at = cellPositionOf(event.target) ?? this.#at;
      this.#syncSoon();
    });
    this.#grid.addEventListener('selectionchange', () => this.#syncSoon());
    this.#grid.addEventListener('mousedown', (event) => this.#onPress(event));
    this.show(table, view.state.readOnly);
  }

  /** Updates the DOM to match `table`, preserving the focused field and its cursor. */
  show(table: Table, isReadOnly: boolean): void {
    const isSameSize =
      this.#grid.rows.length === table.rows.length && this.#grid.rows[0]?.cells.length === table.aligns.length;
    const before = this.#table;
    this.#table = table;
    this.#isReadOnly = isReadOnly;
    if (this.#hasPendingInput) queueMicrotask(() => this.#onInput());
    const isMoved = this.#isFocused && !(isSameSize && this.#isEditing);
    if (isMoved) this.#follow(before, isSameSize);
    else if (!isSameSize) this.#grid.replaceChildren(...this.#rows());
    this.#showCells();
  }

  #showCells(): void {
    for (const [row, line] of [...this.#grid.rows].entries()) {
      for (const [column, cell] of [...line.cells].entries()) this.#showCell(cell, { row, column });
    }
  }

  /** Keeps the focused field in its row and column. If the focus were lost, typed letters would trigger shortcuts. */
  #follow(before: Table, isSameSize: boolean): void {
    const place = this.#placeOfCursor(before) ?? placeAfter(before, this.#table, this.#at);
    const line = this.#grid.rows[this.#at.row];
    const cell = line?.cells[this.#at.column];
    this.#syncSoon();
    if (place === undefined || line === undefined || cell === undefined) {
      this.#grid.replaceChildren(...this.#rows());
      return queueMicrotask(() => this.#goBack());
    }
    if (isSameSize && place.row === this.#at.row && place.column === this.#at.column) return;
    const rows = this.#rows();
    rebuildAround(cell, [...(rows[place.row]?.children ?? [])], place.column);
    rebuildAround(line, rows, place.row);
    this.#at = place;
  }

  /** The focused cell's new place, if its row is unchanged. Only the editor's cursor tells two new, empty rows apart. */
  #placeOfCursor(before: Table): Place | undefined {
    const { state } = this.#view;
    const { text, rows } = this.#table;
    const { head } = state.selection.main;
    const from = Math.max(0, head - text.length);
    const start = state.sliceDoc(from, head + text.length).indexOf(text);
    if (start < 0) return undefined;
    const { row } = cellOffset(this.#table, head - from - start);
    const [old, next] = [before.rows[this.#at.row], rows[row]];
    const isSame = old && next && before.text.slice(old.from, old.to) === text.slice(next.from, next.to);
    return isSame === true ? { row, column: this.#at.column } : undefined;
  }

  /** Restores the focus, unless an edit has already moved it to another cell. */
  #goBack(): void {
    if (document.activeElement === document.body) this.#goTo(this.#at);
  }

  focus({ row, column }: Place, select: Cursor = 'end'): void {
    const field = fieldIn(this.#grid.rows[Math.min(row, this.#grid.rows.length - 1)]?.cells[column]);
    if (field === null) return;
    field.focus();
    const { length } = field.value;
    const at = select === 'left' || select === 'right' ? edgeOffset(field, select) : length;
    field.setSelectionRange(select === 'all' ? 0 : at, at);
  }

  /** Focuses the cell that contains a selection of the document. Returns false if it covers several cells. */
  showSelection({ anchor, head }: SelectionRange): boolean {
    const [from, to] = [cellOffset(this.#table, anchor - this.from), cellOffset(this.#table, head - this.from)];
    const field = fieldIn(this.#grid.rows[to.row]?.cells[to.column]);
    if (field === null || from.row !== to.row || from.column !== to.column) return false;
    const text = cellAt(this.#table, to.row, to.column);
    // A cursor past the text follows a space that was just typed.
    if (to.offset <= text.length) field.value = text;
    field.focus();
    field.setSelectionRange(
      Math.min(from.offset, to.offset),
      Math.max(from.offset, to.offset),
      head < anchor ? 'backward' : 'forward',
    );
    return true;
  }

  /** Selects the focused cell's selection in the document, and adds that cell to a short row. @returns false if no cell has the focus. */
  takeSelection(): boolean {
    const { row, column } = this.#at;
    if (!this.#isFocused) return false;
    if (this.#table.rows[row]?.parts[column] === undefined && !this.#isReadOnly)
      this.#edit(setCell(this.#table, row, column, ''), 'input.table');
    this.#sync();
    return true;
  }

  /** The position of the cell that contains an offset into the table's text. */
  rectAt(offset: number): DOMRect | null {
    const { row, column } = cellOffset(this.#table, offset);
    return this.#grid.rows[row]?.cells[column]?.getBoundingClientRect() ?? null;
  }

  /** An offset into the table's text, in the row at a height of the window. */
  rowOffsetAt(y: number): number | undefined {
    const row = [...this.#grid.rows].findLastIndex((line) => line.getBoundingClientRect().top <= y);
    return this.#table.rows[row]?.parts[0]?.to;
  }

  /** CodeMirror forbids dispatching during an update, which can move the focus. */
  #syncSoon(): void {
    queueMicrotask(() => this.#sync());
  }

  #sync(): void {
    if (this.#isFocused && this.#isCurrent) this.#select(this.#selectionIn(this.#table));
  }

  #select(selection: SelectionRange): void {
    const { anchor, head } = this.#view.state.selection.main;
    if (anchor !== selection.anchor || head !== selection.head)
      this.#view.dispatch({ selection, annotations: fromCell.of(true) });
  }

  /** The current cell's selection in the document, once that contains `table`. */
  #selectionIn(table: Table): SelectionRange {
    const { row, column } = this.#at;
    const field = fieldIn(this.#grid.rows[row]?.cells[column]);
    const [anchor, head] = field === null ? [0, 0] : selectionIn(field);
    // A short row lacks the cell, so the cursor stays inside its last one.
    const at = (offset: number): number =>
      this.from + (writtenOffset(table, row, column, offset) ?? table.rows[row]?.parts.at(-1)?.to ?? 0);
    return EditorSelection.range(at(anchor), at(head));
  }

  /** Highlights the cell that contains an offset into the table's text. `null` clears the highlight. */
  showFound(offset: number | null): void {
    this.#grid.querySelector('.note-found')?.classList.remove('note-found');
    if (offset === null || this.#isFocused) return;
    const { row, column } = cellOffset(this.#table, offset);
    const cell = this.#grid.rows[row]?.cells[column];
    cell?.classList.add('note-found');
    cell?.scrollIntoView({ block: 'nearest' });
  }

  /** Marks the cells that passages of the document reach into. */
  showQuoted(
    passages: readonly { readonly id: string; readonly from: number; readonly to: number }[],
    activeId: string | undefined,
  ): void {
    const [start, { length }] = [this.from, this.#table.text];
    const within = passages.filter(({ from, to }) => from < start + length && to > start);
    for (const cell of this.#grid.querySelectorAll('.cm-quoted'))
      cell.classList.remove('cm-quoted', 'cm-quoted-active');
    for (const [row, { parts }] of within.length === 0 ? [] : this.#table.rows.entries())
      for (const [column, part] of parts.entries()) {
        const quoting = within.filter(({ from, to }) => from < start + part.to && to > start + part.from);
        const passage = quoting.find(({ id }) => id === activeId) ?? quoting[0];
        const cell = this.#grid.rows[row]?.cells[column];
        if (passage === undefined || cell === undefined) continue;
        cell.classList.add('cm-quoted');
        cell.classList.toggle('cm-quoted-active', passage.id === activeId);
        cell.dataset['thread'] = passage.id;
      }
  }

  /** @param marks Teammates' unsaved edits, with offsets into the table's text. */
  showRemoteMarks(marks: readonly DrawnMark[]): void {
    const preview = previewTable(this.#table, marks);
    if (preview === undefined && this.#preview === undefined) return;
    const height = this.root.offsetHeight;
    this.#preview = preview;
    this.#showCells();
    showAdditions(this.#grid, preview, (text) => this.#draw(text));
    if (this.root.offsetHeight !== height) remeasure(this.#view);
  }

  get lastRow(): number {
    return this.#table.rows.length - 1;
  }

  get from(): number {
    return this.#view.posAtDOM(this.root);
  }

  get to(): number {
    return this.from + this.#table.text.length;
  }

  get #isFocused(): boolean {
    return this.#grid.contains(document.activeElement);
  }

  #rows(): readonly HTMLElement[] {
    return this.#table.rows.map((_, row) => {
      const line = createElementWithClass('tr', '');
      line.append(...this.#table.aligns.map(() => newCell(row === 0)));
      return line;
    });
  }

  #showCell(cell: HTMLTableCellElement, { row, column }: Place): void {
    const field = fieldIn(cell);
    const words = cell.querySelector<HTMLElement>('.note-words');
    if (field === null || words === null) return;
    const text = cellAt(this.#table, row, column);
    const name = cellAt(this.#table, 0, column) || t('column', { column: column + 1 });
    field.ariaLabel = row === 0 ? t('headerCell', { column: column + 1 }) : t('cell', { name, row });
    field.readOnly = this.#isReadOnly;
    cell.style.textAlign = this.#table.aligns[column] ?? '';
    if (!(this.#hasPendingInput && document.activeElement === field)) showText(field, text);
    const theirs = this.#preview && previewAt(this.#preview, row, column);
    if (theirs?.name !== undefined || cell.classList.contains('note-theirs')) markCell(cell, theirs?.name);
    const seen = theirs?.text ?? text;
    cell.classList.toggle('note-gone', this.#preview !== undefined && theirs === undefined);
    cell.classList.toggle('note-changed', seen !== text);
    // The definitions of reference links and footnotes may have changed.
    const definitions = definitionsOf(syntaxTree(this.#view.state));
    if (words.dataset['of'] === seen && (drawnWith.get(words) === definitions || !seen.includes('['))) return;
    drawnWith.set(words, definitions);
    words.dataset['of'] = seen;
    words.replaceChildren(...this.#draw(seen));
  }

  #draw(text: string): readonly (Node | string)[] {
    return [...draw(inlinePiecesOf(text, definitionsOf(syntaxTree(this.#view.state))), this.#parts), '\u200b'];
  }

  #bar(): HTMLElement {
    const bar = createElementWithClass('div', 'note-table-bar');
    for (const [label, edit, step] of ACTIONS) {
      const button = createElementWithClass('button', '');
      button.type = 'button';
      button.textContent = t(label);
      button.addEventListener('mousedown', (event) => event.preventDefault());
      button.addEventListener('click', () => {
        const { row, column } = this.#at;
        if (this.#isReadOnly || !this.#edit(edit(this.#table, this.#at), 'input.table')) return;
        this.#goTo({ row: row + step.row, column: column + step.column });
      });
      bar.append(button);
    }
    return bar;
  }

  /** Returns false if there is nothing to change or `#table` is out of date. */
  #edit(splices: readonly Splice[], userEvent: string): boolean {
    const { text } = this.#table;
    const start = this.from;
    if (splices.length === 0 || !this.#isCurrent) return false;
    const changes = splices.map((splice) => trimmed(text, splice));
    // The selection is part of the same transaction, because a later one would close the completion list.
    const typed =
      userEvent === 'input.type' ? parseMarkdownTable(apply(text, changesFromSplices(text, changes))) : null;
    this.#isEditing = true;
    this.#view.dispatch({
      changes: changes.map(({ from, to, insert }) => ({ from: start + from, to: start + to, insert })),
      ...(typed !== null && { selection: this.#selectionIn(typed) }),
      annotations: fromCell.of(true),
      userEvent,
    });
    this.#isEditing = false;
    // The editor may have added an escape, and only its selection knows on which side of the cursor.
    if (typed !== null && typed.text !== this.#table.text) this.showSelection(this.#view.state.selection.main);
    return true;
  }

  /** True if `#table` matches the document. */
  get #isCurrent(): boolean {
    const start = this.from;
    return this.#view.state.sliceDoc(start, start + this.#table.text.length) === this.#table.text;
  }

  #goTo(place: Place, select: Cursor = 'end'): void {
    const row = Math.min(place.row, this.lastRow);
    this.focus({ row, column: Math.min(place.column, this.#table.aligns.length - 1) }, select);
  }

  #onInput(): void {
    const field = fieldIn(this.#grid.rows[this.#at.row]?.cells[this.#at.column]);
    this.#hasPendingInput = !this.#isCurrent;
    if (field !== null) this.#edit(setCell(this.#table, this.#at.row, this.#at.column, field.value), 'input.type');
  }

  /** The system menu triggers undo with this event. Forward it to the editor, whose history covers the whole note. */
  #onBeforeInput(event: InputEvent): void {
    if (event.inputType !== 'historyUndo' && event.inputType !== 'historyRedo') return;
    event.preventDefault();
    this.#view.contentDOM.dispatchEvent(
      new InputEvent('beforeinput', { inputType: event.inputType, bubbles: true, cancelable: true }),
    );
  }

  #onKey(event: KeyboardEvent): void {
    const field = event.target;
    if (!(field instanceof HTMLTextAreaElement) || event.isComposing) return;
    const isCompleting = COMPLETION_KEYS.has(event.key) && completionStatus(this.#view.state) === 'active';
    const isShortcut = event.ctrlKey || event.metaKey || event.altKey;
    // A list that has just opened ignores keys. The editor's own Enter would then break the table's row.
    if (isCompleting) completionKeymap.find(({ key }) => key === event.key)?.run?.(this.#view);
    const isDone = isCompleting || (isShortcut ? runShortcut(this.#view, event) : this.#move(event, field));
    if (isDone) {
      event.preventDefault();
      event.stopPropagation();
    }
  }

  #move({ key, shiftKey }: KeyboardEvent, field: HTMLTextAreaElement): boolean {
    if (key === 'Tab') return this.#next(shiftKey ? -1 : 1, 'all');
    if (key === 'Escape') return this.#leave(1);
    if (shiftKey) return false;
    return key === 'Enter' ? this.#down() : this.#byArrow(key, field);
  }

  /** Arrow keys leave a cell only at the edge of its text. */
  #byArrow(key: string, field: HTMLTextAreaElement): boolean {
    const { value, selectionStart, selectionEnd } = field;
    const isAt = (edge: Edge): boolean => selectionStart === selectionEnd && selectionEnd === edgeOffset(field, edge);
    const { row, column } = this.#at;
    const [before, behind] = [value.slice(0, selectionStart), value.slice(selectionEnd)];
    switch (key) {
      case 'ArrowUp':
        return !before.includes('\n') && (row === 0 ? this.#leave(-1) : this.#to({ row: row - 1, column }));
      case 'ArrowDown':
        return !behind.includes('\n') && (row === this.lastRow ? this.#leave(1) : this.#to({ row: row + 1, column }));
      case 'ArrowLeft':
        return isAt('left') && this.#next(-1, 'right');
      case 'ArrowRight':
        return isAt('right') && this.#next(1, 'left');
      default:
        return false;
    }
  }

  #to(place: Place, select: Cursor = 'end'): boolean {
    this.#goTo(place, select);
    return true;
  }

  /**
   * Moves to the next or previous cell. Tab in the last cell adds a row; other moves past either end leave the table.
   */
  #next(by: 1 | -1, select: Cursor): boolean {
    const columns = this.#table.aligns.length;
    const place = this.#at.row * columns + this.#at.column + by;
    if (place < 0) return this.#leave(-1);
    const isBeyond = place >= columns * this.#table.rows.length;
    if (isBeyond && (select !== 'all' || this.#isReadOnly)) return this.#leave(1);
    if (isBeyond) this.#edit(addRow(this.#table, this.lastRow), 'input.table');
    return this.#to({ row: Math.floor(place / columns), column: place % columns }, select);
  }

  /** Moves to the cell below, adding a row if needed. In an empty last row, it removes the row and leaves the table. */
  #down(): boolean {
    const { row, column } = this.#at;
    if (row < this.lastRow) return this.#to({ row: row + 1, column }, 'all');
    if (this.#isReadOnly) return this.#leave(1);
    const isEmpty = row > 0 && this.#table.aligns.every((_, at) => cellAt(this.#table, row, at) === '');
    if (isEmpty) {
      this.#edit(removeRow(this.#table, row), 'input.table');
      return this.#leave(1);
    }
    this.#edit(addRow(this.#table, row), 'input.table');
    return this.#to({ row: row + 1, column }, 'all');
  }

  /** Moves the cursor to the line above or below the table, or to a temporary line if there is none. */
  #leave(by: 1 | -1): boolean {
    const { state } = this.#view;
    const start = this.from;
    const end = start + this.#table.text.length;
    const isAtEnd = by === 1 ? end >= state.doc.length : start === 0;
    if (isAtEnd) return this.focusLineBeside(by);
    this.#view.dispatch({ selection: { anchor: by === 1 ? end + 1 : start - 1 }, scrollIntoView: true });
    this.#view.focus();
    return true;
  }

  /** Focuses a temporary line above (-1) or below (1) the table. Returns false if the note is read-only. */
  focusLineBeside(by: 1 | -1): boolean {
    if (this.#isReadOnly) return false;
    (by === 1 ? this.#below : this.#above).focus();
    this.#select(EditorSelection.cursor(this.from + (by === 1 ? this.#table.text.length : 0)));
    return true;
  }

  /** Inserts a line beside the table, separated by a blank line so that Markdown does not read it as a row. */
  writeBeside(by: 1 | -1, words: string): void {
    const start = this.from;
    const from = by === 1 ? start + this.#table.text.length : start;
    const insert = by === 1 ? `\n\n${words}` : `${words}\n\n`;
    this.#view.dispatch({
      changes: { from, insert },
      selection: { anchor: from + words.length + (by === 1 ? 2 : 0) },
      userEvent: 'input.table',
      scrollIntoView: true,
    });
    this.#view.focus();
  }

  /** Pastes spreadsheet cells, adding rows and columns as needed. The editor handles everything else. */
  #onPaste(event: ClipboardEvent): void {
    const pasted = event.clipboardData?.getData('text/plain') ?? '';
    const isColumn =
      pasted.trimEnd().includes('\n') && /<table\b/i.test(event.clipboardData?.getData('text/html') ?? '');
    const isBlock = pasted.includes('\t') || isColumn;
    if (!this.#isReadOnly && !isBlock && this.takeSelection()) return;
    event.stopPropagation();
    if (this.#isReadOnly || !isBlock) return;
    event.preventDefault();
    const { row, column } = this.#at;
    const { text } = this.#table;
    this.#edit(
      [{ from: 0, to: text.length, insert: withCells(this.#table, row, column, pastedCells(event.clipboardData)) }],
      'input.paste',
    );
    this.#goTo({ row, column });
  }

  /** Moves the cursor to the end of the target cell. The editor then inserts the dropped files or text there. */
  #onDrop(event: DragEvent): void {
    const place = cellPositionOf(event.target);
    if (place === undefined || this.#isReadOnly) return;
    const isText = event.dataTransfer?.types.includes('Files') !== true;
    // The browser drops text into a focused field itself.
    if (isText && event.target instanceof HTMLTextAreaElement) return;
    this.focus(place);
    this.takeSelection();
    if (!isText) return;
    event.preventDefault();
    const field = fieldIn(this.#grid.rows[place.row]?.cells[place.column]);
    const text = event.dataTransfer?.getData('text/plain').trim() ?? '';
    if (field === null || text === '') return;
    field.value += field.value === '' ? text : ` ${text}`;
    this.#onInput();
  }

  /** Focuses the clicked cell, with the cursor at the clicked character. Links keep their own click. */
  #onPress(event: MouseEvent): void {
    const cell = event.target instanceof Element ? event.target.closest('td, th') : null;
    const field = fieldIn(cell);
    if (field === null || event.target === field || event.button !== 0) return;
    event.preventDefault();
    if (event.target instanceof Element && event.target.closest('a') !== null) return;
    const at = document.caretPositionFromPoint?.(event.clientX, event.clientY);
    const isPlain = at?.offsetNode.textContent?.replace('\u200b', '') === field.value;
    field.focus();
    const offset = at !== null && at !== undefined && isPlain ? at.offset : field.value.length;
    field.setSelectionRange(offset, offset);
  }
}

function edgeOffset(field: HTMLTextAreaElement, edge: Edge): number {
  return field.matches(':dir(rtl)') === (edge === 'left') ? field.value.length : 0;
}
