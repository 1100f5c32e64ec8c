/**
 * The state of a table. It loads all records of a folder page by page, then sorts and filters them locally, without
 * further requests. A record that changes remotely is fetched again and keeps its position.
 */
import { untrack } from 'svelte';
import type { ApiEvent, ChangeEvent, ColourRule, RecordPage, SchemaChange } from '../../../main/contract/index.ts';
import { hasTrait } from '../../../main/shared/fields/column-types.ts';
import { filterFor, passes, type ColumnFilter } from '../../../main/shared/table/column-filter.ts';
import { clampWidth, fittingWidth, type Column } from './columns.ts';
import type { ViewSettings } from '../../context/view-settings.ts';
import type { FieldValues } from '../editor/saving/field-values.ts';
import { isRowLocked, withContextOf, withRowFields, type UnsavedCell } from '../editor/saving/field-change.ts';
import {
  BY_NAME,
  looseRowMatcherOf,
  MANUAL_ORDER,
  matcherOf,
  toTableRow,
  type Order,
  type TableRow,
} from '../../../main/shared/table/rows.ts';
import { ComputedCells, viewer } from './model/computed-cells.svelte.ts';
import {
  grouped,
  inserted,
  rowComparator,
  type RowComparator,
  type RowGroup,
} from '../../../main/shared/table/row-order.ts';
import { systemLocale } from '../../../main/shared/table/natural-order.ts';
import { comparePlaces } from '../../../main/shared/table/places.ts';
import { RowPlaces, type PlacesClient } from './order/row-places.ts';
import { RowColours } from './colours/row-colours.svelte.ts';
import { countAttached } from './model/attachments.ts';
import { TableColumns } from './model/table-columns.svelte.ts';
import { FolderSchema, type SchemaPorts } from '../../content/columns/folder-schema.svelte.ts';
import { LinkedRecords, type LinkPorts } from '../../content/columns/linked-records.svelte.ts';
import { today } from '../../content/forms/today.ts';
import type { App } from '../../context/app.svelte.ts';
import { isChange, displayMessageOf, type Unsubscribe } from '../../client/client.ts';
import { oneAtATime } from '../../ui/one-at-a-time.ts';
import { t } from './messages.ts';
import { shownTitle } from '../../../main/shared/meaning/rows.ts';
import { RowVersions } from './model/row-versions.ts';
import { visible } from '../../../main/shared/visible.ts';

/** The first page is small, about one screen, so that it appears at once. */
const FIRST_ROWS = 100;
const LATER_ROWS = 1_000;
/** The most rows that a table loads. */
export const LOADED_ROWS_MAX = 100_000;
/** The most keys that one request may name. */
const KEYS_PER_REQUEST_MAX = 64;
/** If more than this many records change, the whole table is reloaded. */
const CHANGED_MAX = 1_000;
const CHANGES_PAUSE_MS = 120;
/** Longer synchronous work would delay a frame. */
const SLICE_MS = 6;

/** Batches the display of saved rows, because a bulk edit saves many and each update scans the whole table. */
const SETTLED_PAUSE_MS = 50;

export type TablePorts = SchemaPorts &
  LinkPorts & { readonly client: PlacesClient; readonly clock: Pick<App['clock'], 'nowMs'> };

interface Grouped {
  readonly rows: readonly TableRow[];
  readonly groups: readonly RowGroup[];
}

export class RecordTable {
  readonly bucket: string;
  readonly locale = systemLocale();
  readonly schema: FolderSchema;
  readonly links: LinkedRecords;
  readonly colours: RowColours;
  readonly places: RowPlaces;
  readonly #computed: ComputedCells;
  readonly #columns: TableColumns;
  readonly #ports: TablePorts;
  readonly #unsubscribes: readonly Unsubscribe[];

  /** In sort order, except that an edited row keeps its position. */
  rows = $state.raw<readonly TableRow[]>([]);
  #order = $state.raw<Order>(MANUAL_ORDER);
  readonly isManual = $derived(this.#order.column === MANUAL_ORDER.column);
  #filter = $state('');
  /** Keyed by column name. */
  #columnFilters = $state.raw<ReadonlyMap<string, ColumnFilter>>(new Map());
  /** The keys edited since the filter was set. Their rows stay visible even if they stop matching. */
  #exemptKeys = $state.raw<ReadonlySet<string>>(new Set());
  /** The record that is being edited. If it is deleted remotely, its row stays until the editor closes. */
  #edited: { readonly key: string; readonly isGone: boolean } | null = null;
  /** The new keys of the rows that the user is renaming. Such a row stays as it is until its rename has ended. */
  #renames = $state.raw<ReadonlyMap<string, string>>(new Map());
  /** Counts the updates of single rows. */
  revision = $state(0);
  loading = $state(true);
  error = $state<string | null>(null);
  #unlisted = $state.raw({ others: 0, files: [] as readonly string[] });
  /** The number of keys that are neither records nor their attachments, such as notes, files and lists. */
  readonly others = $derived.by(
    () => this.#unlisted.others - countAttached(this.bucket, this.#unlisted.files, this.rows),
  );
  partial = $state.raw<readonly number[]>([]);
  /** The folder has more than `LOADED_ROWS_MAX` records. */
  isTruncated = $state(false);

  /** The field by which the rows are grouped. */
  groupBy = $state<string | null>(null);

  readonly #matches = $derived.by(() => this.#matching());
  readonly #grouped = $derived.by(() => this.#grouping(this.#matches));
  readonly shown = $derived(this.#grouped.rows);
  /** Empty unless the rows are grouped. */
  readonly groups = $derived(this.#grouped.groups);
  /** No row contains the search words, so similar words match. Mixing both would falsify totals and bulk changes. */
  readonly isLoose = $derived.by(
    () => this.#filter.trim() !== '' && !this.rows.some(matcherOf(this.#filter, this.#columns.computedText)),
  );
  readonly isFiltered = $derived(this.#filter.trim() !== '' || this.#columnFilters.size > 0);

  #isClosed = false;
  #load = 0;
  #refreshes = 0;
  /** The latest refresh that has answered for each record. Answers may arrive out of order. */
  readonly #refreshedIn = new Map<string, number>();
  #reading: Promise<void> | undefined;
  #changesTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #changed = new Set<string>();
  /** The latest event of each key that is yet to be recounted. */
  readonly #events = new Map<string, ChangeEvent['type']>();
  /** Unsaved edits by key and column. They are applied on top of every row that is fetched. */
  readonly #unsaved = new Map<string, Map<string, UnsavedCell>>();
  /** The unsaved fields of open pages, by key. `#unsaved` takes precedence. */
  readonly #onPages = new Map<string, FieldValues>();
  #settledTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #settled = new Map<string, TableRow>();
  /** Reloads after a membership change, because missing records may be reachable now. */
  readonly #reloadMissing = oneAtATime(() => this.reload());
  readonly #takeChanges = oneAtATime(() => this.#readChanged());

  constructor(ports: TablePorts, bucket: string, settings: ViewSettings = {}) {
    this.#ports = ports;
    this.#order = settings.order ?? MANUAL_ORDER;
    this.bucket = bucket;
    this.schema = new FolderSchema(ports, bucket);
    this.links = new LinkedRecords(ports);
    this.places = new RowPlaces(ports.client, bucket, () => this.#sortByPlaces());
    // Reading the clock makes TODAY() follow midnight.
    const day = (): string => (void ports.clock.nowMs, today());
    this.#computed = new ComputedCells(this.schema, this.links, day);
    this.colours = new RowColours(this, day);
    this.#columns = new TableColumns(this.schema, this.#computed, settings);
    this.#unsubscribes = [
      ports.onEvent((event) => this.#onEvent(event)),
      ports.onReconnect(() => void this.reload()),
      $effect.root(() => this.#followColumns()),
      () => this.links.close(),
      () => this.places.close(),
    ];
    void this.reload();
  }

  close(): void {
    this.#isClosed = true;
    this.closeRows();
    this.schema.close();
  }

  /** Stops following the records, but not the columns and views. */
  closeRows(): void {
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
    const read = { rows: [] as TableRow[], others: 0, files: [] as string[], partial: new Set<number>() };
    this.loading = true;
    const fetchPage = (limit: number, after?: string): Promise<RecordPage> =>
      this.#ports.client.rows({ bucket: this.bucket, limit, origins: true, ...(after !== undefined && { after }) });
    try {
      for (
        let requested: Promise<RecordPage> | undefined = this.#withColumns(fetchPage(FIRST_ROWS), load);
        requested !== undefined;
      ) {
        const page: RecordPage = await requested;
        // A closed table must not read its derived state, so every `await` is followed by this check.
        if (load !== this.#load) return;
        this.isTruncated = page.next !== undefined && read.rows.length + page.rows.length >= LOADED_ROWS_MAX;
        // Requests the next page while this one is parsed, but in a later task, so that the first rows render first.
        requested =
          page.next === undefined || this.isTruncated
            ? undefined
            : nextTask().then(() => fetchPage(LATER_ROWS, page.next));
        requested?.catch(() => undefined);
        const rows = await parseInSlices(page.rows, this.#columns.computedText);
        if (load !== this.#load) return;
        this.places.noteOrigins(page.rows);
        read.rows.push(...rows);
        read.others += page.others + page.rows.length - rows.length;
        const rowKeys = new Set(rows.map(({ key }) => key));
        read.files.push(...(page.files ?? []), ...page.rows.flatMap(({ key }) => (rowKeys.has(key) ? [] : key)));
        for (const partition of page.partial ?? []) read.partial.add(partition);
        // Shows the rows each time their number doubles, so that they are sorted a few times rather than once per page.
        const added = read.rows.length - this.rows.length;
        if (isFirst && (requested === undefined || added >= this.rows.length))
          this.#show(read.rows.slice(-added), read.rows);
        else if (requested === undefined) this.#show(read.rows, read.rows);
      }
      this.#unlisted = { others: read.others, files: read.files };
      [this.partial, this.error] = [[...read.partial], null];
    } catch (error) {
      if (load === this.#load) this.error = displayMessageOf(error);
    } finally {
      if (load === this.#load) this.loading = false;
    }
  }

  /** Waits for the columns, the formulas and the places too, so that the first rows appear complete. */
  async #withColumns(page: Promise<RecordPage>, load: number): Promise<RecordPage> {
    const prepared = this.schema.loaded.then(() => (load === this.#load ? this.#computed.prepare() : undefined));
    return (await Promise.all([page, prepared, this.places.load()]))[0];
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

  set columnFilters(filters: ReadonlyMap<string, ColumnFilter>) {
    this.#resetExemptions();
    this.#columnFilters = filters;
  }

  /** @param filter `null` removes the column's filter. */
  filterColumn(name: string, filter: ColumnFilter | null): void {
    const others = [...this.#columnFilters].filter(([column]) => column !== name);
    this.columnFilters = new Map(filter === null ? others : [...others, [name, filter]]);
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

  /**
   * Shows a row under its new key, in its old position.
   * @param moving Resolves to whether the record has moved.
   * @param onShown Called when the row has the new key.
   */
  async showRename(from: string, to: string, moving: Promise<boolean>, onShown: () => void): Promise<void> {
    this.#renames = new Map([...this.#renames, [from, to]]);
    const fetchRow = async () => (await this.#fetchRows([to]))[0];
    const record = await moving.then((hasMoved) => (hasMoved ? fetchRow() : undefined)).catch(() => undefined);
    if (this.#isClosed) return;
    this.#renames = new Map([...this.#renames].filter(([key]) => key !== from));
    if (record !== undefined) this.places.noteOrigins([record]);
    const renamed = record && shownRow(record);
    if (renamed !== undefined && this.#edited?.key !== from) {
      this.#exemptFromFilter([to]);
      this.rows = this.rows.flatMap((row) => (row.key === from ? renamed : row.key === to ? [] : row));
      onShown();
    }
    for (const key of [from, to]) this.#scheduleRefresh(key);
  }

  /** Like `shown` and `groups`, with a line for each version of a row in conflict. */
  withVersions(): Grouped & { readonly versions: RowVersions } {
    const [passing, exempt] = [this.isFiltered ? this.#passing() : () => true, this.#exemptKeys];
    const versions = new RowVersions(this.rows, (row) => passing(row) || exempt.has(row.key));
    return { ...this.#grouping(versions.lines), versions };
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

  /** Shows edits from a record's page until `endPageEdits`. They replace the unsaved edits of the same cells. */
  showPageEdits(key: string, fields: FieldValues): void {
    this.#onPages.set(key, new Map([...(this.#onPages.get(key) ?? []), ...fields]));
    const unsaved = this.#unsaved.get(key);
    for (const column of fields.keys()) unsaved?.delete(column);
    if (unsaved?.size === 0) this.#unsaved.delete(key);
    this.#showFields(key, fields);
  }

  /** @param fields The values that the page has saved or returned to. */
  endPageEdits(key: string, fields: FieldValues): void {
    const rest = [...(this.#onPages.get(key) ?? [])].filter(([column]) => !fields.has(column));
    if (rest.length === 0) this.#onPages.delete(key);
    else this.#onPages.set(key, new Map(rest));
    this.#showFields(key, fields);
    this.#scheduleRefresh(key);
  }

  get order(): Order {
    return this.#order;
  }

  set order(order: Order) {
    this.#order = order;
    this.rows = this.rows.toSorted(this.#comparing());
  }

  sortBy(column: string): void {
    this.order = { column, isDown: this.order.column === column && !this.order.isDown };
  }

  /** The columns that the grid shows. The first has the records' names. */
  get columns(): readonly Column[] {
    return this.#columns.visible;
  }

  /** Includes hidden columns, but neither deleted ones nor the body. */
  get allColumns(): readonly Column[] {
    return this.#columns.all;
  }

  /** The number of columns that do not fit into a table. */
  get hiddenColumns(): number {
    return this.#columns.omitted;
  }

  /** The field that repeats the records' names, such as "Inventory no.", or else the name column's heading. */
  get nameTitle(): string {
    return this.#columns.nameField ?? t('name');
  }

  /** The field of the table's `nameColumn`. */
  get importedNameField(): string | undefined {
    return this.#columns.importedNameField;
  }

  /** The column that the first one shows instead of the keys. It is not among `columns`. */
  get titleColumn(): Column | undefined {
    const { title } = this.#columns;
    return title && this.#columns.named(title.field);
  }

  /** The rule of the open view that colours the row. */
  colourOf(row: TableRow): ColourRule | undefined {
    return this.colours.of(row);
  }

  /** A row's title, safe to display. */
  titleOf(row: TableRow): string {
    const renamed = this.#renames.get(row.key);
    return visible(renamed === undefined ? (this.columns[0]?.textOf(row) ?? row.key) : shownTitle(renamed));
  }

  /** The columns that a view has chosen, in order. `null` shows all that are not hidden. */
  get fields(): readonly string[] | null {
    return this.#columns.fields;
  }

  set fields(fields: readonly string[] | null) {
    this.#columns.fields = fields;
  }

  /** The changes that declare the undeclared columns with their present kinds and order. */
  declare(): readonly SchemaChange[] {
    return this.#columns.declare(this.rows);
  }

  /** Sets a column's width, by default to fit its widest cell. Returns the width after clamping. */
  setWidth(name: string, widthPx?: number): number {
    const column = this.#columns.named(name);
    const wanted = clampWidth(widthPx ?? (column === undefined ? 0 : fittingWidth(column, this.shown)));
    this.#columns.setWidth(name, wanted);
    return wanted;
  }

  /** Fetches these records again, unless the table has closed, which destroys its derived state. */
  async refresh(keys: readonly string[]): Promise<void> {
    if (this.#isClosed) return;
    if (keys.length > CHANGED_MAX) return this.reload();
    const load = this.#load;
    for (let from = 0; from < keys.length; from += KEYS_PER_REQUEST_MAX) {
      const only = keys.slice(from, from + KEYS_PER_REQUEST_MAX);
      const refresh = ++this.#refreshes;
      const rows = await this.#fetchRows(only);
      if (load !== this.#load) return;
      const fresh = new Set(only.filter((key) => (this.#refreshedIn.get(key) ?? 0) < refresh));
      for (const key of fresh) this.#refreshedIn.set(key, refresh);
      const records = rows.filter(({ key }) => fresh.has(key));
      const hasNewRecords = this.places.noteOrigins(records);
      this.#replace(
        [...fresh],
        records.flatMap((row) => shownRow(row) ?? []),
      );
      if (hasNewRecords) this.#sortByPlaces();
    }
  }

  async #fetchRows(only: readonly string[]): Promise<RecordPage['rows']> {
    return (await this.#ports.client.rows({ bucket: this.bucket, only, origins: true })).rows;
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
    const [unsaved, onPage] = [this.#unsaved.get(row.key), this.#onPages.get(row.key)];
    if ((unsaved ?? onPage) === undefined || isRowLocked(row)) return row;
    const cells = [...(unsaved?.values() ?? [])].map(({ column, written }) => [column, written] as const);
    return withRowFields(row, new Map([...(onPage ?? []), ...cells]));
  }

  #showFields(key: string, fields: FieldValues): void {
    const row = this.rows.find((one) => one.key === key);
    if (row?.text !== undefined && !isRowLocked(row)) this.#replace([], [withRowFields(row, fields)]);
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

  #grouping(rows: readonly TableRow[]): Grouped {
    const column = this.groupBy === null ? undefined : this.#columns.named(this.groupBy);
    if (column === undefined) return { rows, groups: [] };
    return grouped(rows, column, this.#order.column === column.name && this.#order.isDown, this.locale);
  }

  /** Ignores the filters of columns that no longer exist. @param except A further column whose filter is ignored. */
  #passing(except?: string): (row: TableRow) => boolean {
    const tests = [(this.isLoose ? looseRowMatcherOf : matcherOf)(this.#filter, this.#columns.computedText)];
    for (const [name, filter] of this.#columnFilters) {
      const column = this.#columns.named(name);
      if (name !== except && column !== undefined) tests.push(passes(filterFor(viewer(), filter, column), column));
    }
    return (row) => tests.every((test) => test(row));
  }

  #show(added: readonly TableRow[], all: readonly TableRow[]): void {
    this.#columns.observeLoaded(added);
    const edited = this.rows.find(({ key }) => key === this.#edited?.key);
    const isGone = edited !== undefined && !all.some(({ key }) => key === edited.key);
    if (edited !== undefined) this.#edited = { key: edited.key, isGone };
    this.rows = (isGone ? [...all, edited] : all).map((row) => this.#withUnsaved(row)).toSorted(this.#comparing());
  }

  #replace(requested: readonly string[], found: readonly TableRow[]): void {
    const renaming = new Set([...this.#renames].flat());
    const rows = found.filter(({ key }) => !renaming.has(key)).map((row) => this.#withUnsaved(row));
    const gone = new Set(requested.filter((key) => !renaming.has(key)));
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
      return [withContextOf(now, row)];
    });
    const compare = this.#comparing();
    for (const row of read.values()) next = inserted(next, row, compare);
    // A renamed row arrives with its former text, and its name field follows in a moment.
    const texts = new Set(read.size > 0 ? this.rows.map(({ text }) => text) : []);
    this.#columns.observeChanged(
      rows.filter((row) => !read.has(row.key) || row.inConflict || !texts.has(row.text)),
      next,
    );
    this.rows = next;
    this.revision = untrack(() => this.revision) + 1;
  }

  #comparing(): RowComparator {
    if (!this.isManual) return rowComparator(this.locale, this.#columns.named(this.#order.column), this.#order.isDown);
    const [{ places }, byName] = [this, rowComparator(this.locale, this.#columns.named(BY_NAME.column))];
    return (a, b) => comparePlaces(places.placeOf(a.key), places.placeOf(b.key)) || byName(a, b);
  }

  #sortByPlaces(): void {
    if (!this.isManual) return;
    const sorted = this.rows.toSorted(this.#comparing());
    if (sorted.some((row, at) => row !== this.rows[at])) this.rows = sorted;
  }

  /** Sorts again when the sort column changes its kind, its formula or its linked records, but not when a row does. */
  #followColumns(): void {
    const spec = $derived(
      this.isManual || this.#order.column === BY_NAME.column
        ? this.#columns.title
        : this.schema.column(this.#order.column),
    );
    const declaration = $derived(JSON.stringify(spec));
    const generation = $derived(hasTrait(spec?.kind, 'computed') ? this.#computed.generation : null);
    $effect(() => {
      void [declaration, generation];
      // Deferred, so that the effect does not depend on the rows.
      queueMicrotask(() => (this.rows = this.rows.toSorted(this.#comparing())));
    });
    for (const part of [this.#computed, this.colours])
      $effect(() => void part.prepare().catch((error: unknown) => (this.error = displayMessageOf(error))));
  }

  #onEvent(event: ApiEvent): void {
    this.places.onEvent(event);
    if (event.type === 'members' && this.partial.length > 0) void this.#reloadMissing();
    if (!isChange(event) || event.bucket !== this.bucket) return;
    this.#scheduleRefresh(event.key);
    this.#events.set(event.key, event.type);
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
    const events = new Map(this.#events);
    this.#events.clear();
    await this.refresh(keys);
    if (!this.#isClosed && !this.isTruncated) await this.#recount(events);
  }

  /** Updates the notes and files among these keys, whose rows have just been fetched. */
  async #recount(events: ReadonlyMap<string, ChangeEvent['type']>): Promise<void> {
    const rowKeys = new Set([...this.rows.map(({ key }) => key), ...[...this.#renames].flat()]);
    const found: string[] = [];
    for (const [key, type] of events) {
      if (type === 'delete' || rowKeys.has(key)) continue;
      // A conflict or its resolution may have created or deleted the key.
      if (type === 'put' || (await this.#isListed(key))) found.push(key);
    }
    const { others, files } = this.#unlisted;
    const kept = files.filter((key) => !events.has(key));
    if (found.length > 0 || kept.length < files.length)
      this.#unlisted = { others: others - files.length + kept.length + found.length, files: [...kept, ...found] };
  }

  async #isListed(key: string): Promise<boolean> {
    const { rows, files = [] } = await this.#ports.client.rows({ bucket: this.bucket, prefix: key, limit: 1 });
    return (files[0] ?? rows[0]?.key) === key;
  }
}

/** A row in conflict shows the merged values of its undisputed fields. */
function shownRow(record: RecordPage['rows'][number]): TableRow | undefined {
  return toTableRow(record.merged === undefined ? record : { ...record, text: record.merged });
}

function nextTask(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve));
}

/**
 * Parses records in time slices, so that the page can paint and handle input in between.
 * @param compute Computes a row's formulas ahead, so that the first filter does not have to.
 */
async function parseInSlices(
  records: RecordPage['rows'],
  compute?: (row: TableRow) => unknown,
): Promise<readonly TableRow[]> {
  const rows: TableRow[] = [];
  let beganMs = performance.now();
  for (const record of records) {
    const row = shownRow(record);
    if (row !== undefined) {
      rows.push(row);
      compute?.(row);
    }
    if (rows.length <= FIRST_ROWS || performance.now() - beganMs < SLICE_MS) continue;
    await nextTask();
    beganMs = performance.now();
  }
  return rows;
}
