/**
 * The active cell and the selection of a table. Both refer to records and columns by name, because their positions
 * change. As in a spreadsheet, the cell where the selection began stays active and receives the typing.
 */
import { NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { shortcutKey } from '../../../ui/keyboard/shortcut-key.ts';

const STEPS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowDown: [1, 0],
  ArrowUp: [-1, 0],
  ArrowRight: [0, 1],
  ArrowLeft: [0, -1],
};

/** The selected rows and columns, inclusive. */
export interface SelectedArea {
  readonly top: number;
  readonly bottom: number;
  readonly left: number;
  readonly right: number;
}

interface Place {
  readonly key: string;
  readonly columnName: string;
}

/** Two opposite corners of the selection, and the records and columns between them. */
interface Range {
  readonly from: Place;
  readonly to: Place;
  /** Whether the user placed the second corner, as opposed to selecting whole rows or columns. */
  readonly isMoving: boolean;
  readonly keys: readonly string[];
  readonly columnNames: readonly string[];
}

export class CellSelection {
  readonly #table: RecordTable;
  #place = $state.raw<Place | null>(null);
  /** `null` if only the active cell is selected. */
  #range = $state.raw<Range | null>(null);
  /** The last known index of the active record. It saves searching a long table. */
  #at = 0;

  readonly index = $derived.by(() => this.#find());
  readonly column = $derived.by(() => this.#columnOf(this.#place));
  readonly row = $derived.by(() => this.#table.shown[this.index]);
  readonly #rangeArea = $derived.by(() => this.#areaOf(this.#range));
  readonly area = $derived<SelectedArea>(
    this.#rangeArea ?? { top: this.index, bottom: this.index, left: this.column, right: this.column },
  );
  readonly isRange = $derived(this.area.bottom > this.area.top || this.area.right > this.area.left);
  readonly #corner = $derived(this.#rangeArea !== null && this.#range?.isMoving === true ? this.#range.to : null);
  readonly #headIndex = $derived(this.#corner === null ? this.index : this.#indexOf(this.#corner));
  readonly #headColumn = $derived(this.#corner === null ? this.column : this.#columnOf(this.#corner));

  constructor(table: RecordTable) {
    this.#table = table;
  }

  /**
   * The moving corner of the selection, which must be scrolled into view. It is derived as two numbers, so that new
   * rows alone do not trigger effects.
   */
  get head(): { readonly index: number; readonly column: number } {
    return { index: this.#headIndex, column: this.#headColumn };
  }

  /** @param isExtending Select from the active cell to this one. */
  set(index: number, column: number, isExtending = false): void {
    const to = this.#placeAt(index, column);
    if (isExtending && this.#place !== null && to !== null) {
      this.#range = this.#rangeOf(this.#place, to, true);
      return;
    }
    this.#range = null;
    this.#activate(to);
  }

  /** Keeps a renamed row active. */
  followRename(from: string, to: string): void {
    if (this.#place?.key === from) this.#place = { ...this.#place, key: to };
  }

  /** Selects all shown cells without moving the active cell. */
  selectAll(): void {
    this.#select({ top: 0, bottom: this.#table.shown.length - 1, left: 0, right: this.#table.columns.length - 1 });
  }

  step(rows: number, columns: number, isExtending = false): void {
    if (this.index < 0) return this.set(0, 0);
    const from = isExtending ? this.head : this;
    this.set(from.index + rows, from.column + columns, isExtending);
  }

  /** Moves to the next or previous cell. Within a selection, it wraps around at the edges. */
  next({ isBack, isAlong }: { readonly isBack: boolean; readonly isAlong: boolean }): void {
    const by = isBack ? -1 : 1;
    if (!this.isRange) return this.step(isAlong ? 0 : by, isAlong ? by : 0);
    const { top, bottom, right } = this.area;
    // The name column is not editable.
    const left = Math.min(Math.max(1, this.area.left), right);
    if (this.column < left) return this.#activate(this.#placeAt(this.index, left));
    const [height, width] = [bottom - top + 1, right - left + 1];
    const [down, along] = [this.index - top, this.column - left];
    const at = ((isAlong ? down * width + along : along * height + down) + by + width * height) % (width * height);
    this.#activate(
      isAlong
        ? this.#placeAt(top + Math.floor(at / width), left + (at % width))
        : this.#placeAt(top + (at % height), left + Math.floor(at / height)),
    );
  }

  /** Handles a navigation key. @returns whether the key was handled. */
  move(event: KeyboardEvent, pageRows: number): boolean {
    const [rows, columns] = STEPS[event.key] ?? [0, 0];
    const isFar = event.ctrlKey || event.metaKey;
    const last = this.#table.shown.length - 1;
    const from = event.shiftKey ? this.head : this;
    if (rows !== 0 || columns !== 0)
      this.step(isFar ? rows * last : rows, isFar ? columns * this.#table.columns.length : columns, event.shiftKey);
    else if (isFar && shortcutKey(event) === 'a') this.selectAll();
    else if (isFar && event.key === ' ') this.#select({ ...this.area, top: 0, bottom: last });
    else if (event.shiftKey && event.key === ' ')
      this.#select({ ...this.area, left: 0, right: this.#table.columns.length - 1 });
    else if (event.key === 'PageDown') this.step(pageRows, 0, event.shiftKey);
    else if (event.key === 'PageUp') this.step(-pageRows, 0, event.shiftKey);
    else if (event.key === 'Home') this.set(isFar ? 0 : from.index, 0, event.shiftKey);
    else if (event.key === 'End') this.set(isFar ? last : from.index, this.#table.columns.length, event.shiftKey);
    else return false;
    return true;
  }

  #select({ top, bottom, left, right }: SelectedArea): void {
    if (this.#place === null) this.#activate(this.#placeAt(top, left));
    const [from, to] = [this.#placeAt(top, left), this.#placeAt(bottom, right)];
    if (from !== null && to !== null) this.#range = this.#rangeOf(from, to, false);
  }

  #activate(place: Place | null): void {
    this.#place = place;
    if (place !== null) this.#at = this.#table.shown.findIndex(({ key }) => key === place.key);
  }

  #placeAt(index: number, column: number): Place | null {
    const { shown, columns } = this.#table;
    const row = shown[Math.max(0, Math.min(index, shown.length - 1))];
    return row === undefined
      ? null
      : { key: row.key, columnName: columns[Math.max(0, Math.min(column, columns.length - 1))]?.name ?? NAME_COLUMN };
  }

  #rangeOf(from: Place, to: Place, isMoving: boolean): Range {
    const { top, bottom, left, right } = this.#between(from, to);
    const { shown, columns } = this.#table;
    const keys = shown.slice(top, bottom + 1).map(({ key }) => key);
    return { from, to, isMoving, keys, columnNames: columns.slice(left, right + 1).map(({ name }) => name) };
  }

  /** Returns `null` if unselected rows or columns have moved between the corners, for example after sorting. */
  #areaOf(range: Range | null): SelectedArea | null {
    if (range === null) return null;
    const area = this.#between(range.from, range.to);
    const { shown, columns } = this.#table;
    if (area.top < 0) return null;
    const isAsChosen =
      isSubsequence(shown.slice(area.top, area.bottom + 1), ({ key }) => key, range.keys) &&
      isSubsequence(columns.slice(area.left, area.right + 1), ({ name }) => name, range.columnNames);
    return isAsChosen ? area : null;
  }

  #between(from: Place, to: Place): SelectedArea {
    const [rows, columns] = [
      [this.#indexOf(from), this.#indexOf(to)],
      [this.#columnOf(from), this.#columnOf(to)],
    ];
    return {
      top: Math.min(...rows),
      bottom: Math.max(...rows),
      left: Math.min(...columns),
      right: Math.max(...columns),
    };
  }

  #indexOf(place: Place): number {
    return this.#table.shown.findIndex(({ key }) => key === place.key);
  }

  #columnOf(place: Place | null): number {
    return Math.max(
      0,
      this.#table.columns.findIndex(({ name }) => name === place?.columnName),
    );
  }

  #find(): number {
    const { shown } = this.#table;
    const key = this.#place?.key;
    if (key === undefined) return -1;
    return shown[this.#at]?.key === key ? this.#at : shown.findIndex((row) => row.key === key);
  }
}

/** Whether the names of `things` are a subsequence of `names`. */
function isSubsequence<T>(things: readonly T[], nameOf: (thing: T) => string, names: readonly string[]): boolean {
  let at = -1;
  return things.every((thing) => {
    const name = nameOf(thing);
    do at += 1;
    while (at < names.length && names[at] !== name);
    return at < names.length;
  });
}
