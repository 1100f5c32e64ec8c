/** A row of the cache. It keeps what it derives from its text only if the cache has space for that. */
import { toTableRow, type TableRow } from '../../shared/table/rows.ts';
import { wideStringBytes } from './heap-bytes.ts';
import type { CachedRow } from './key-index.ts';

/** Adds bytes to a cached row. Returns `false` if they do not fit, or if the row has left the cache. */
export type Grow = (record: CachedRow, bytes: number) => boolean;

/** An instance, without its values. */
export const COUNTED_ROW_BYTES = 72;
const WEAK_REF_BYTES = 32;

export class CountedRow implements TableRow {
  readonly inConflict = false;
  readonly values: TableRow['values'];
  readonly #record: CachedRow;
  readonly #grow: Grow;
  #sought: string | undefined;
  /** A query reads the fields of a sample only. They are large, so the garbage collector may take them. */
  #fields: WeakRef<TableRow['fields']> | undefined;

  constructor(record: CachedRow, values: TableRow['values'], grow: Grow) {
    this.values = values;
    this.#record = record;
    this.#grow = grow;
  }

  get key(): string {
    return this.#record.key;
  }

  get text(): string {
    return this.#record.text;
  }

  get context(): string {
    return this.#record.context;
  }

  get fields(): TableRow['fields'] {
    const known = this.#fields?.deref();
    if (known !== undefined) return known;
    const fields: TableRow['fields'] = toTableRow(this.#record)?.fields ?? new Map();
    if (this.#fields !== undefined || this.#grow(this.#record, WEAK_REF_BYTES)) this.#fields = new WeakRef(fields);
    return fields;
  }

  get sought(): string {
    if (this.#sought !== undefined) return this.#sought;
    const sought = toTableRow(this.#record)?.sought ?? '';
    if (this.#grow(this.#record, wideStringBytes(sought.length))) this.#sought = sought;
    return sought;
  }
}
