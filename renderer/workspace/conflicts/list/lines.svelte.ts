/** The lines of the conflict list, with the keyboard's cursor and the selection. */
import type { ConflictRow } from '../../../../main/contract/index.ts';
import { keyId } from '../../../../main/shared/same-key.ts';

/** A conflict, or the heading of a table or folder. */
export interface Line {
  readonly id: string;
  readonly bucket: string;
  /** Absent for a heading. */
  readonly row?: ConflictRow;
  /** The conflicts that the line's checkbox selects. */
  readonly rows: readonly ConflictRow[];
}

export class ConflictLines {
  readonly #queue: { readonly rows: readonly ConflictRow[] };
  #collapsed = $state.raw<readonly string[]>([]);
  #selectedIds = $state.raw<ReadonlySet<string>>(new Set());
  /** The line where a range starts, and the conflicts that were selected before the range. */
  #anchor: { readonly id: string; readonly others: ReadonlySet<string> } | null = null;
  /** The index applies if no line has the id. The cursor starts below the first heading. */
  #cursor = $state.raw({ id: '', index: 1 });

  readonly all: readonly Line[] = $derived.by(() =>
    [...Map.groupBy(this.#queue.rows, ({ bucket }) => bucket)].flatMap(([bucket, rows]) => [
      { id: bucket, bucket, rows },
      ...(this.isCollapsed(bucket) ? [] : rows.map((row) => ({ id: keyId(row), bucket, row, rows: [row] }))),
    ]),
  );
  readonly cursor = $derived.by(() => {
    const index = this.all.findIndex(({ id }) => id === this.#cursor.id);
    return index >= 0 ? index : Math.min(this.#cursor.index, this.all.length - 1);
  });
  /** In the list's order. */
  readonly selected = $derived.by(() => this.#queue.rows.filter((row) => this.#selectedIds.has(keyId(row))));

  constructor(queue: { readonly rows: readonly ConflictRow[] }) {
    this.#queue = queue;
  }

  isCollapsed(bucket: string): boolean {
    return this.#collapsed.includes(bucket);
  }

  toggleCollapsed(bucket: string): void {
    const others = this.#collapsed.filter((other) => other !== bucket);
    this.#collapsed = this.isCollapsed(bucket) ? others : [...others, bucket];
  }

  selectionOf({ rows }: Line): 'none' | 'some' | 'all' {
    const count = rows.filter((row) => this.#selectedIds.has(keyId(row))).length;
    if (count === 0) return 'none';
    return count === rows.length ? 'all' : 'some';
  }

  /** An index outside the list means its first or last line. */
  moveTo(wanted: number): void {
    const index = Math.max(0, Math.min(wanted, this.all.length - 1));
    if (index !== this.cursor) this.#anchor = null;
    this.#cursor = { id: this.all[index]?.id ?? '', index };
  }

  toggle(index: number): void {
    const line = this.all[index];
    if (line === undefined) return;
    const ids = new Set(this.selected.map(keyId));
    const change = this.selectionOf(line) === 'all' ? 'delete' : 'add';
    for (const row of line.rows) ids[change](keyId(row));
    this.moveTo(index);
    this.#select(ids);
  }

  /** Selects the displayed conflicts from the anchor to `index`, in place of the previous range. */
  extendTo(index: number): void {
    const anchored = this.all.findIndex(({ id }) => id === this.#anchor?.id);
    const from = anchored >= 0 ? anchored : this.cursor;
    const others = (anchored >= 0 ? this.#anchor?.others : undefined) ?? this.#selectedIds;
    this.moveTo(index);
    const range = this.all.slice(Math.min(from, this.cursor), Math.max(from, this.cursor) + 1);
    this.#select([...others, ...range.flatMap(({ id, row }) => (row === undefined ? [] : [id]))]);
    this.#anchor = { id: this.all[from]?.id ?? '', others };
  }

  selectAll(): void {
    this.#select(this.#queue.rows.map(keyId));
  }

  clearSelection(): void {
    this.#select([]);
  }

  #select(ids: Iterable<string>): void {
    this.#selectedIds = new Set(ids);
    this.#anchor = null;
  }
}
