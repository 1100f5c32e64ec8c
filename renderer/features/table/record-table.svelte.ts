/**
 * The records of a folder as a table: read page by page to the end, sorted and filtered here, so that
 * neither costs a question. What others change is read anew and stays in its place.
 */
import type { Api, ApiEvent, RecordPage } from '../../../main/contract/index.ts';
import { passes, type ColumnFilter } from './column-filter.ts';
import {
  bounded,
  COLUMNS_MAX,
  fittingWidth,
  grownColumns,
  inPlaces,
  placesAfter,
  widenedColumns,
  type Column,
} from './columns.ts';
import type { FolderLook } from './folder-memory.ts';
import { withFields } from './save-field.ts';
import {
  BY_NAME,
  comparing,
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

/** Rows that fill a screen, so that something is there at once. */
const FIRST_ROWS = 100;
const LATER_ROWS = 1_000;
/** A window holds so many. */
export const ROWS_MAX = 100_000;
/** Records that one question may name. */
const ONLY_MAX = 64;
/** Beyond these all is read anew. */
const CHANGED_MAX = 1_000;
const CHANGES_PAUSE_MS = 120;
/** Work that takes longer would hold up a frame. */
const SLICE_MS = 6;

/** Saved rows are shown together: a table may be long, and many of its cells change at once. */
const SETTLED_PAUSE_MS = 50;

/** A cell as it is changed here; `undefined`: without the field. */
export interface LaidCell {
  readonly key: string;
  readonly column: string;
  readonly written: string | undefined;
}

export type TablePorts = Pick<App, 'onEvent' | 'onReconnect'> & { readonly client: Pick<Api, 'rows'> };

export class RecordTable {
  readonly bucket: string;
  readonly #ports: TablePorts;
  readonly #unsubscribes: readonly Unsubscribe[];

  /** In the order that was chosen; a row that is changed stays where it is. */
  rows = $state.raw<readonly TableRow[]>([]);
  #allColumns = $state.raw<readonly Column[]>([]);
  /** Their names from left to right, once somebody has moved one. */
  #places = $state.raw<readonly string[]>([]);
  order = $state.raw<Order>(BY_NAME);
  #filter = $state('');
  /** By the name of the column. */
  #columnFilters = $state.raw<ReadonlyMap<string, ColumnFilter>>(new Map());
  /** Edited here since the filter was set: they stay in sight though it may leave them out by now. */
  #held = $state.raw<ReadonlySet<string>>(new Set());
  /** The record that somebody types in here. When it is gone elsewhere, it stays until the cell is left. */
  #edited: { readonly key: string; readonly isGone: boolean } | null = null;
  loading = $state(true);
  error = $state<string | null>(null);
  /** Notes, files and lists, which are no rows. */
  others = $state(0);
  partial = $state.raw<readonly number[]>([]);
  /** There are more than a window holds. */
  isCut = $state(false);

  /**
   * Without fields that only repeat the names, as the key column of a spreadsheet does. In the order
   * in which they told something first: what is in sight stays, as somebody may be typing there.
   */
  #telling = $state.raw<ReadonlySet<string>>(new Set());
  readonly columns = $derived.by(() => this.#columnsInSight());
  readonly columnsLeft = $derived(this.#telling.size - this.columns.length);
  /** The heading of the name column: the field that repeats the records' names, such as "Inventory no.". */
  readonly nameTitle = $derived(this.#allColumns.find(({ name }) => !this.#telling.has(name))?.name ?? t('name'));
  readonly shown = $derived.by(() => this.#matching());
  readonly isFiltered = $derived(this.#filter.trim() !== '' || this.#columnFilters.size > 0);

  /** As somebody made them, by the name of the column. */
  #widths: Readonly<Record<string, number>>;
  #load = 0;
  #reading: Promise<void> | undefined;
  #changesTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #changed = new Set<string>();
  /** What is changed here and not saved yet, by record and column: it is shown over whatever is read meanwhile. */
  readonly #laid = new Map<string, Map<string, LaidCell>>();
  #settledTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #settled = new Map<string, TableRow>();
  /** Devices have come or gone: what was missing may be there now. */
  readonly #fillIn = oneAtATime(() => this.reload());
  readonly #takeChanges = oneAtATime(() => this.#readChanged());

  /** @param look As somebody left the table. */
  constructor(ports: TablePorts, bucket: string, { widths = {}, places = [], order = BY_NAME }: FolderLook = {}) {
    this.#ports = ports;
    this.#widths = widths;
    this.#places = places;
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

  /** The rows that are shown stay until all are read. */
  reload(): Promise<void> {
    return (this.#reading = this.#readAll());
  }

  async #readAll(): Promise<void> {
    const load = ++this.#load;
    const isFirst = this.rows.length === 0;
    const read = { rows: [] as TableRow[], others: 0, partial: new Set<number>() };
    this.loading = true;
    const ask = (limit: number, after?: string): Promise<RecordPage> =>
      this.#ports.client.rows({ bucket: this.bucket, limit, ...(after !== undefined && { after }) });
    try {
      for (let asked: Promise<RecordPage> | undefined = ask(FIRST_ROWS); asked !== undefined;) {
        const page: RecordPage = await asked;
        if (load !== this.#load) return;
        this.isCut = page.next !== undefined && read.rows.length + page.rows.length >= ROWS_MAX;
        // The next page is on its way while this one is made into rows.
        asked = page.next === undefined || this.isCut ? undefined : ask(LATER_ROWS, page.next);
        asked?.catch(() => undefined);
        const rows = await inSlices(page.rows);
        if (load !== this.#load) return;
        read.rows.push(...rows);
        read.others += page.others + page.rows.length - rows.length;
        for (const partition of page.partial ?? []) read.partial.add(partition);
        // Twice as many each time: all rows are put in order a few times, not once a page.
        const added = read.rows.length - this.rows.length;
        if (isFirst && (asked === undefined || added >= this.rows.length))
          this.#show(read.rows.slice(-added), read.rows);
        else if (asked === undefined) this.#show(read.rows, read.rows);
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
    this.#holdEdited();
    this.#filter = words;
  }

  get columnFilters(): ReadonlyMap<string, ColumnFilter> {
    return this.#columnFilters;
  }

  /** @param filter `null`: the column lets all through. */
  filterColumn(name: string, filter: ColumnFilter | null): void {
    const others = [...this.#columnFilters].filter(([column]) => column !== name);
    this.#holdEdited();
    this.#columnFilters = new Map(filter === null ? others : [...others, [name, filter]]);
  }

  showAll(): void {
    [this.filter, this.#columnFilters] = ['', new Map()];
  }

  /** The rows that all other filters leave: what one can choose among in this column. */
  rowsFor(name: string): readonly TableRow[] {
    return this.rows.filter(this.#passing(name));
  }

  /** Somebody begins to type in this record: neither a filter nor a deletion takes it away until `release`. */
  hold(key: string): void {
    this.release();
    this.#edited = { key, isGone: false };
    this.#keepInSight([key]);
  }

  release(): void {
    const edited = this.#edited;
    this.#edited = null;
    if (edited?.isGone === true) this.rows = this.rows.filter(({ key }) => key !== edited.key);
  }

  /** Records as they were changed or begun here. */
  take(rows: readonly TableRow[]): void {
    this.#keepInSight(rows.map(({ key }) => key));
    this.#replace([], rows);
  }

  /** Shows cells as they are about to be saved, until each is settled. @param seen A record that may be gone here by now. */
  lay(cells: readonly LaidCell[], seen?: TableRow): void {
    for (const cell of cells)
      this.#laid.set(cell.key, new Map([...(this.#laid.get(cell.key) ?? []), [cell.column, cell]]));
    const keys = new Set(cells.map(({ key }) => key));
    this.#keepInSight([...keys]);
    const rows = this.rows.filter(({ key }) => keys.has(key));
    this.#replace([], seen === undefined || rows.length > 0 ? rows : [seen]);
  }

  /** @param row The record as it was saved; `undefined`: the cell was not, and the record is read anew. */
  settle(cell: LaidCell, row: TableRow | undefined): void {
    const laid = this.#laid.get(cell.key);
    if (laid?.get(cell.column) === cell) laid.delete(cell.column);
    if (laid?.size === 0) this.#laid.delete(cell.key);
    if (row === undefined) return this.#readSoon(cell.key);
    this.#settled.set(row.key, row);
    if (this.#laid.size === 0) this.#showSettled();
    else this.#settledTimer ??= setTimeout(() => this.#showSettled(), SETTLED_PAUSE_MS);
  }

  sortBy(column: string): void {
    this.order = { column, isDown: this.order.column === column && !this.order.isDown };
    this.rows = this.rows.toSorted(this.#comparing());
  }

  /** To the place of another column, counted from the left. */
  moveColumn(name: string, to: number): void {
    this.#places = placesAfter(this.columns, name, to);
  }

  /** @param widthPx Without it, as its widest cell needs. @returns the width that it has then. */
  setWidth(name: string, widthPx = fittingWidth(name, this.shown)): number {
    const wanted = bounded(widthPx);
    this.#widths = { ...this.#widths, [name]: wanted };
    this.#allColumns = this.#allColumns.map((column) =>
      column.name === name ? { ...column, widthPx: wanted } : column,
    );
    return wanted;
  }

  /** Reads these rows anew: after a change of one's own, or of somebody else. */
  async refresh(keys: readonly string[]): Promise<void> {
    const load = this.#load;
    for (let from = 0; from < keys.length; from += ONLY_MAX) {
      const only = keys.slice(from, from + ONLY_MAX);
      const { rows } = await this.#ports.client.rows({ bucket: this.bucket, only });
      if (load !== this.#load) return;
      this.#replace(
        only,
        rows.map(rowOf).filter((row) => row !== undefined),
      );
    }
  }

  #keepInSight(keys: readonly string[]): void {
    if (this.isFiltered && keys.some((key) => !this.#held.has(key))) this.#held = new Set([...this.#held, ...keys]);
  }

  #showSettled(): void {
    clearTimeout(this.#settledTimer);
    this.#settledTimer = undefined;
    const rows = [...this.#settled.values()];
    this.#settled.clear();
    this.#replace([], rows);
  }

  #withLaid(row: TableRow): TableRow {
    const laid = this.#laid.get(row.key);
    if (laid === undefined || row.inConflict) return row;
    return withFields(row, new Map([...laid.values()].map(({ column, written }) => [column, written])));
  }

  /** A filter is new: what it leaves out goes, but for the record that is edited. */
  #holdEdited(): void {
    this.#held = new Set(this.#edited === null ? [] : [this.#edited.key]);
  }

  #matching(): readonly TableRow[] {
    if (!this.isFiltered) return this.rows;
    const [passing, held] = [this.#passing(), this.#held];
    return this.rows.filter((row) => passing(row) || held.has(row.key));
  }

  /** @param except A column whose filter does not count. */
  #passing(except?: string): (row: TableRow) => boolean {
    const tests = [matcherOf(this.#filter)];
    for (const [name, filter] of this.#columnFilters) {
      if (name !== except)
        tests.push(passes(filter, this.#allColumns.find((column) => column.name === name) ?? { name }));
    }
    return (row) => tests.every((test) => test(row));
  }

  #show(added: readonly TableRow[], all: readonly TableRow[]): void {
    this.#grow(added);
    this.#allColumns = widenedColumns(this.#allColumns, added, this.#widths);
    const edited = this.rows.find(({ key }) => key === this.#edited?.key);
    const isGone = edited !== undefined && !all.some(({ key }) => key === edited.key);
    if (edited !== undefined) this.#edited = { key: edited.key, isGone };
    this.rows = (isGone ? [...all, edited] : all).map((row) => this.#withLaid(row)).toSorted(this.#comparing());
  }

  #replace(asked: readonly string[], found: readonly TableRow[]): void {
    const rows = this.#laid.size === 0 ? found : found.map((row) => this.#withLaid(row));
    const gone = new Set(asked);
    // What is read is as new as what was saved, or newer.
    for (const key of asked) this.#settled.delete(key);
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
    this.#grow(rows);
    this.rows = next;
  }

  #comparing(): ReturnType<typeof comparing> {
    return comparing(this.order, this.#allColumns.find(({ name }) => name === this.order.column)?.decimalMark);
  }

  #grow(rows: readonly TableRow[]): void {
    this.#allColumns = grownColumns(this.#allColumns, rows, this.#widths);
    const added = this.#allColumns.filter(
      ({ name }) => !this.#telling.has(name) && (name === NAME_COLUMN || !repeatsNames(rows, name)),
    );
    if (added.length > 0) this.#telling = new Set([...this.#telling, ...added.map(({ name }) => name)]);
  }

  #columnsInSight(): readonly Column[] {
    const inSight = new Set([...this.#telling].slice(0, COLUMNS_MAX));
    return inPlaces(
      this.#allColumns.filter(({ name }) => inSight.has(name)),
      this.#places,
    );
  }

  #onEvent(event: ApiEvent): void {
    if (event.type === 'members' && this.partial.length > 0) void this.#fillIn();
    if (isChange(event) && event.bucket === this.bucket) this.#readSoon(event.key);
  }

  #readSoon(key: string): void {
    this.#changed.add(key);
    clearTimeout(this.#changesTimer);
    this.#changesTimer = setTimeout(() => void this.#takeChanges().catch(() => undefined), CHANGES_PAUSE_MS);
  }

  async #readChanged(): Promise<void> {
    // A page that is on its way may have it as it was.
    await this.#reading;
    const keys = [...this.#changed];
    this.#changed.clear();
    await (keys.length > CHANGED_MAX ? this.reload() : this.refresh(keys));
  }
}

/** Between two slices the page paints, and takes what somebody types. */
async function inSlices(records: RecordPage['rows']): Promise<readonly TableRow[]> {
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
