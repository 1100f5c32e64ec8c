/**
 * The state of a table. It loads all records of a folder page by page, then sorts and filters them locally, without
 * further requests. A record that changes remotely is fetched again and keeps its position.
 */
import type { Api, ApiEvent, RecordPage } from '../../../main/contract/index.ts';
import { passes, type ColumnFilter } from './column-filter.ts';
import {
  clampWidth,
  COLUMNS_MAX,
  fittingWidth,
  withNewColumns,
  inUserOrder,
  orderAfterMove,
  widenedColumns,
  type Column,
} from './columns.ts';
import type { ViewSettings } from './view-settings.ts';
import { withFields } from './saving/save-field.ts';
import {
  BY_NAME,
  rowComparator,
  inserted,
  matcherOf,
  NAME_COLUMN,
  repeatsNames,
  rowOf,
  type Order,
  type TableRow,
} from './rows.ts';
import type { App } from '../../context/app.svelte.ts';
import { isChange, messageOf, type Unsubscribe } from '../../client/client.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { t } from './messages.ts';

/** The first page is small, about one screen, so that it appears at once. */
const FIRST_ROWS = 100;
const LATER_ROWS = 1_000;
/** The most rows that a table loads. */
export const ROWS_MAX = 100_000;
/** The most keys that one request may name. */
const KEYS_PER_REQUEST_MAX = 64;
/** If more than this many records change, the whole table is reloaded. */
const CHANGED_MAX = 1_000;
const CHANGES_PAUSE_MS = 120;
/** Longer synchronous work would delay a frame. */
const SLICE_MS = 6;

/** Batches the display of saved rows, because a bulk edit saves many and each update scans the whole table. */
const SETTLED_PAUSE_MS = 50;

/** An unsaved local edit of a cell. `written` is `undefined` if the edit removes the field. */
export interface UnsavedCell {
  readonly key: string;
  readonly column: string;
  readonly written: string | undefined;
}

export type TablePorts = Pick<App, 'onEvent' | 'onReconnect'> & { readonly client: Pick<Api, 'rows'> };

export class RecordTable {
  readonly bucket: string;
  readonly #ports: TablePorts;
  readonly #unsubscribes: readonly Unsubscribe[];

  /** In sort order, except that an edited row keeps its position. */
  rows = $state.raw<readonly TableRow[]>([]);
  #allColumns = $state.raw<readonly Column[]>([]);
  /** The column names from left to right. Empty until the user moves a column. */
  #columnOrder = $state.raw<readonly string[]>([]);
  order = $state.raw<Order>(BY_NAME);
  #filter = $state('');
  /** Keyed by column name. */
  #columnFilters = $state.raw<ReadonlyMap<string, ColumnFilter>>(new Map());
  /** The keys edited since the filter was set. Their rows stay visible even if they stop matching. */
  #exemptKeys = $state.raw<ReadonlySet<string>>(new Set());
  /** The record that is being edited. If it is deleted remotely, its row stays until the editor closes. */
  #edited: { readonly key: string; readonly isGone: boolean } | null = null;
  loading = $state(true);
  error = $state<string | null>(null);
  /** The number of keys that are not records, such as notes, files and lists. */
  others = $state(0);
  partial = $state.raw<readonly number[]>([]);
  /** The folder has more than `ROWS_MAX` records. */
  isTruncated = $state(false);

  /**
   * The columns worth showing: all except those that only repeat the records' names. They are in the order in which
   * they qualified, so that a new column never pushes out one that the user may be editing.
   */
  #usefulColumns = $state.raw<ReadonlySet<string>>(new Set());
  readonly columns = $derived.by(() => this.#visibleColumns());
  readonly hiddenColumns = $derived(this.#usefulColumns.size - this.columns.length);
  /** The heading of the name column: the field that repeats the records' names, such as "Inventory no.". */
  readonly nameTitle = $derived(this.#allColumns.find(({ name }) => !this.#usefulColumns.has(name))?.name ?? t('name'));
  readonly shown = $derived.by(() => this.#matching());
  readonly isFiltered = $derived(this.#filter.trim() !== '' || this.#columnFilters.size > 0);

  /** The widths that the user set, by column name. */
  #widths: Readonly<Record<string, number>>;
  #load = 0;
  #reading: Promise<void> | undefined;
  #changesTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #changed = new Set<string>();
  /** Unsaved edits by key and column. They are applied on top of every row that is fetched. */
  readonly #unsaved = new Map<string, Map<string, UnsavedCell>>();
  #settledTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #settled = new Map<string, TableRow>();
  /** Reloads after a membership change, because missing records may be reachable now. */
  readonly #reloadMissing = oneAtATime(() => this.reload());
  readonly #takeChanges = oneAtATime(() => this.#readChanged());

  constructor(ports: TablePorts, bucket: string, { widths = {}, places = [], order = BY_NAME }: ViewSettings = {}) {
    this.#ports = ports;
    this.#widths = widths;
    this.#columnOrder = places;
    this.order = order;
    this.bucket = bucket;
    this.#unsubscribes = [ports.onEvent((event) => this.#onEvent(event)), ports.onReconnect(() => void this.reload())];
    void this.reload();
  }

  close(): void {
    for (const unsubscribe of this.#unsubscribes) unsubscribe();
    clearTimeout(this.#changesTimer);
    clearTimeout(this.#settledTimer);
    this.#load += 1;
  }

  /** The current rows stay visible until the reload completes. */
  reload(): Promise<void> {
    return (this.#reading = this.#readAll());
  }

  async #readAll(): Promise<void> {
    const load = ++this.#load;
    const isFirst = this.rows.length === 0;
    const read = { rows: [] as TableRow[], others: 0, partial: new Set<number>() };
    this.loading = true;
    const fetchPage = (limit: number, after?: string): Promise<RecordPage> =>
      this.#ports.client.rows({ bucket: this.bucket, limit, ...(after !== undefined && { after }) });
    try {
      for (let requested: Promise<RecordPage> | undefined = fetchPage(FIRST_ROWS); requested !== undefined;) {
        const page: RecordPage = await requested;
        if (load !== this.#load) return;
        this.isTruncated = page.next !== undefined && read.rows.length + page.rows.length >= ROWS_MAX;
        // Requests the next page while this one is parsed.
        requested = page.next === undefined || this.isTruncated ? undefined : fetchPage(LATER_ROWS, page.next);
        requested?.catch(() => undefined);
        const rows = await parseInSlices(page.rows);
        if (load !== this.#load) return;
        read.rows.push(...rows);
        read.others += page.others + page.rows.length - rows.length;
        for (const partition of page.partial ?? []) read.partial.add(partition);
        // Shows the rows each time their number doubles, so that they are sorted a few times rather than once per page.
        const added = read.rows.length - this.rows.length;
        if (isFirst && (requested === undefined || added >= this.rows.length))
          this.#show(read.rows.slice(-added), read.rows);
        else if (requested === undefined) this.#show(read.rows, read.rows);
      }
      [this.others, this.partial, this.error] = [read.others, [...read.partial], null];
    } catch (error) {
      if (load === this.#load) this.error = messageOf(error);
    } finally {
      if (load === this.#load) this.loading = false;
    }
  }

  get filter(): string {
    return this.#filter;
  }

  set filter(words: string) {
    this.#resetExemptions();
    this.#filter = words;
  }

  get columnFilters(): ReadonlyMap<string, ColumnFilter> {
    return this.#columnFilters;
  }

  /** @param filter `null` removes the column's filter. */
  filterColumn(name: string, filter: ColumnFilter | null): void {
    const others = [...this.#columnFilters].filter(([column]) => column !== name);
    this.#resetExemptions();
    this.#columnFilters = new Map(filter === null ? others : [...others, [name, filter]]);
  }

  showAll(): void {
    [this.filter, this.#columnFilters] = ['', new Map()];
  }

  /** The rows that pass every filter except this column's. They supply the values that its filter offers. */
  rowsFor(name: string): readonly TableRow[] {
    return this.rows.filter(this.#passing(name));
  }

  /** Keeps a record's row visible while it is edited, despite filters and deletion, until `release`. */
  hold(key: string): void {
    this.release();
    this.#edited = { key, isGone: false };
    this.#exemptFromFilter([key]);
  }

  release(): void {
    const edited = this.#edited;
    this.#edited = null;
    if (edited?.isGone === true) this.rows = this.rows.filter(({ key }) => key !== edited.key);
  }

  /** Shows records that were changed or created locally. */
  showSaved(rows: readonly TableRow[]): void {
    this.#exemptFromFilter(rows.map(({ key }) => key));
    this.#replace([], rows);
  }

  /**
   * Shows unsaved edits until `settle` is called for each.
   * @param seen The row to show if the record has left the table.
   */
  showUnsaved(cells: readonly UnsavedCell[], seen?: TableRow): void {
    for (const cell of cells)
      this.#unsaved.set(cell.key, new Map([...(this.#unsaved.get(cell.key) ?? []), [cell.column, cell]]));
    const keys = new Set(cells.map(({ key }) => key));
    this.#exemptFromFilter([...keys]);
    const rows = this.rows.filter(({ key }) => keys.has(key));
    this.#replace([], seen === undefined || rows.length > 0 ? rows : [seen]);
  }

  /**
   * Ends an unsaved edit.
   * @param row The saved record, or `undefined` if the cell was not saved and the record must be fetched again.
   */
  settle(cell: UnsavedCell, row: TableRow | undefined): void {
    const unsaved = this.#unsaved.get(cell.key);
    if (unsaved?.get(cell.column) === cell) unsaved.delete(cell.column);
    if (unsaved?.size === 0) this.#unsaved.delete(cell.key);
    if (row === undefined) return this.#scheduleRefresh(cell.key);
    this.#settled.set(row.key, row);
    if (this.#unsaved.size === 0) this.#showSettled();
    else this.#settledTimer ??= setTimeout(() => this.#showSettled(), SETTLED_PAUSE_MS);
  }

  sortBy(column: string): void {
    this.order = { column, isDown: this.order.column === column && !this.order.isDown };
    this.rows = this.rows.toSorted(this.#comparing());
  }

  /** @param to The zero-based target index. */
  moveColumn(name: string, to: number): void {
    this.#columnOrder = orderAfterMove(this.columns, name, to);
  }

  /** Sets a column's width, by default to fit its widest cell. Returns the width after clamping. */
  setWidth(name: string, widthPx = fittingWidth(name, this.shown)): number {
    const wanted = clampWidth(widthPx);
    this.#widths = { ...this.#widths, [name]: wanted };
    this.#allColumns = this.#allColumns.map((column) =>
      column.name === name ? { ...column, widthPx: wanted } : column,
    );
    return wanted;
  }

  /** Fetches these records again. */
  async refresh(keys: readonly string[]): Promise<void> {
    const load = this.#load;
    for (let from = 0; from < keys.length; from += KEYS_PER_REQUEST_MAX) {
      const only = keys.slice(from, from + KEYS_PER_REQUEST_MAX);
      const { rows } = await this.#ports.client.rows({ bucket: this.bucket, only });
      if (load !== this.#load) return;
      this.#replace(
        only,
        rows.map(rowOf).filter((row) => row !== undefined),
      );
    }
  }

  #exemptFromFilter(keys: readonly string[]): void {
    if (this.isFiltered && keys.some((key) => !this.#exemptKeys.has(key)))
      this.#exemptKeys = new Set([...this.#exemptKeys, ...keys]);
  }

  #showSettled(): void {
    clearTimeout(this.#settledTimer);
    this.#settledTimer = undefined;
    const rows = [...this.#settled.values()];
    this.#settled.clear();
    this.#replace([], rows);
  }

  #withUnsaved(row: TableRow): TableRow {
    const unsaved = this.#unsaved.get(row.key);
    if (unsaved === undefined || row.inConflict) return row;
    return withFields(row, new Map([...unsaved.values()].map(({ column, written }) => [column, written])));
  }

  /** Resets the filter's exemptions when it changes. Only the record that is being edited stays exempt. */
  #resetExemptions(): void {
    this.#exemptKeys = new Set(this.#edited === null ? [] : [this.#edited.key]);
  }

  #matching(): readonly TableRow[] {
    if (!this.isFiltered) return this.rows;
    const [passing, exempt] = [this.#passing(), this.#exemptKeys];
    return this.rows.filter((row) => passing(row) || exempt.has(row.key));
  }

  /** @param except A column whose filter is ignored. */
  #passing(except?: string): (row: TableRow) => boolean {
    const tests = [matcherOf(this.#filter)];
    for (const [name, filter] of this.#columnFilters) {
      if (name !== except)
        tests.push(passes(filter, this.#allColumns.find((column) => column.name === name) ?? { name }));
    }
    return (row) => tests.every((test) => test(row));
  }

  #show(added: readonly TableRow[], all: readonly TableRow[]): void {
    this.#addColumns(added);
    this.#allColumns = widenedColumns(this.#allColumns, added, this.#widths);
    const edited = this.rows.find(({ key }) => key === this.#edited?.key);
    const isGone = edited !== undefined && !all.some(({ key }) => key === edited.key);
    if (edited !== undefined) this.#edited = { key: edited.key, isGone };
    this.rows = (isGone ? [...all, edited] : all).map((row) => this.#withUnsaved(row)).toSorted(this.#comparing());
  }

  #replace(requested: readonly string[], found: readonly TableRow[]): void {
    const rows = this.#unsaved.size === 0 ? found : found.map((row) => this.#withUnsaved(row));
    const gone = new Set(requested);
    // A fetched row is at least as new as a saved row that awaits display.
    for (const key of requested) this.#settled.delete(key);
    const read = new Map(rows.map((row) => [row.key, row]));
    const edited = this.#edited?.key;
    if (edited !== undefined && (gone.delete(edited) || read.has(edited)))
      this.#edited = { key: edited, isGone: !read.has(edited) };
    let next: readonly TableRow[] = this.rows.flatMap((row) => {
      const now = read.get(row.key);
      if (now === undefined) return gone.has(row.key) ? [] : [row];
      read.delete(row.key);
      return [now];
    });
    const compare = this.#comparing();
    for (const row of read.values()) next = inserted(next, row, compare);
    this.#addColumns(rows);
    this.rows = next;
  }

  #comparing(): ReturnType<typeof rowComparator> {
    return rowComparator(this.order, this.#allColumns.find(({ name }) => name === this.order.column)?.decimalMark);
  }

  #addColumns(rows: readonly TableRow[]): void {
    this.#allColumns = withNewColumns(this.#allColumns, rows, this.#widths);
    const added = this.#allColumns.filter(
      ({ name }) => !this.#usefulColumns.has(name) && (name === NAME_COLUMN || !repeatsNames(rows, name)),
    );
    if (added.length > 0) this.#usefulColumns = new Set([...this.#usefulColumns, ...added.map(({ name }) => name)]);
  }

  #visibleColumns(): readonly Column[] {
    const visibleNames = new Set([...this.#usefulColumns].slice(0, COLUMNS_MAX));
    return inUserOrder(
      this.#allColumns.filter(({ name }) => visibleNames.has(name)),
      this.#columnOrder,
    );
  }

  #onEvent(event: ApiEvent): void {
    if (event.type === 'members' && this.partial.length > 0) void this.#reloadMissing();
    if (isChange(event) && event.bucket === this.bucket) this.#scheduleRefresh(event.key);
  }

  #scheduleRefresh(key: string): void {
    this.#changed.add(key);
    clearTimeout(this.#changesTimer);
    this.#changesTimer = setTimeout(() => void this.#takeChanges().catch(() => undefined), CHANGES_PAUSE_MS);
  }

  async #readChanged(): Promise<void> {
    // Waits for a running load, whose pages may predate the change.
    await this.#reading;
    const keys = [...this.#changed];
    this.#changed.clear();
    await (keys.length > CHANGED_MAX ? this.reload() : this.refresh(keys));
  }
}

/** Parses records in time slices, so that the page can paint and handle input in between. */
async function parseInSlices(records: RecordPage['rows']): Promise<readonly TableRow[]> {
  const rows: TableRow[] = [];
  let beganMs = performance.now();
  for (const record of records) {
    const row = rowOf(record);
    if (row !== undefined) rows.push(row);
    if (performance.now() - beganMs < SLICE_MS) continue;
    await new Promise((resolve) => setTimeout(resolve));
    beganMs = performance.now();
  }
  return rows;
}
