/** The saved views of a folder: the open view, its unsaved changes, and the changes that teammates make to it. */
import type { ColourRule, SavedView, SchemaChange } from '../../../../main/contract/data/tables.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { newWriteId } from '../../../../main/shared/write-id.ts';
import { displayMessageOf } from '../../../client/client.ts';
import { freeName } from '../../../client/free-name.ts';
import type { notify } from '../../../ui/feedback/notices.ts';
import type { FolderView } from '../folder-view.svelte.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { MANUAL_ORDER } from '../../../../main/shared/table/rows.ts';
import {
  arrangementOf,
  columnFilters,
  differences,
  sortOrderOf,
  pickArrangement,
  DEFAULT_ARRANGEMENT,
  PROPERTIES,
  sortingOf,
  suspendedFilters,
  viewFilters,
  type Arrangement,
  type Layout,
} from '../../../../main/shared/table/arrangement.ts';
import { ALL_VIEW, viewsWithTabs } from '../../../../main/shared/table/colour-rules.ts';
import { layoutColumns } from './layout-columns.ts';
import { t } from './messages.ts';
import type { UndoStack } from '../../../context/undo/undo-stack.svelte.ts';

type Device = Pick<FolderView, 'settings' | 'saveOpenView' | 'saveSortOrder'>;

export class TableViews {
  readonly #table: RecordTable;
  readonly #device: Device;
  readonly #notify: typeof notify;
  readonly #undo: Pick<UndoStack, 'announce' | 'push'>;
  /** `null` is "All". */
  #openId = $state<string | null>(null);
  #layout = $state<Layout>('table');
  /** The field of a board's lanes or of a calendar's days. */
  by = $state<string | null>(null);
  /** The settings of a calendar, as in `SavedView`. */
  until = $state<string | null>(null);
  resource = $state<string | null>(null);
  period = $state<Arrangement['period']>(null);
  /** The open view when it was last applied to the table. */
  #applied: { readonly name: string; readonly arrangement: Arrangement } | null = null;
  /** The open dialog that asks for a view's name. */
  naming = $state<'new' | 'rename' | null>(null);
  areOptionsOpen = $state(false);
  areColoursOpen = $state(false);
  #isClosed = false;

  readonly all = $derived.by(() => viewsWithTabs(this.#table.schema.views));
  readonly open = $derived(this.all.find(({ id }) => id === this.#openId));
  /** The remembered view is still loading. */
  readonly isLoading = $derived.by(() => this.#openId !== null && !this.#table.schema.isLoaded);
  readonly saved = $derived.by(() => this.open && arrangementOf(this.open, this.#table.allColumns));
  readonly suspended = $derived.by(() => (this.open ? suspendedFilters(this.open, this.#table.allColumns) : []));
  readonly current = $derived.by((): Arrangement => {
    const { filter, order, groupBy, fields } = this.#table;
    return {
      layout: this.#layout,
      by: this.by,
      until: this.until,
      resource: this.resource,
      period: this.period,
      search: filter.trim() || null,
      filters: viewFilters(this.#table.columnFilters),
      ...sortingOf(order),
      groupBy,
      fields,
    };
  });
  /** In "All", searching and sorting are no changes: they are everyday use of a table. */
  readonly isChanged = $derived(
    differences(
      this.current,
      this.saved ?? { ...DEFAULT_ARRANGEMENT, ...pickArrangement(this.current, ['search', 'sort', 'rowOrder']) },
    ).length > 0,
  );
  /** The columns by which the current layout can place records. */
  readonly candidates = $derived.by(() => layoutColumns(this.#table, this.#layout));
  readonly byColumn = $derived(this.candidates.find(({ name }) => name === this.by) ?? this.candidates[0]);

  constructor(
    table: RecordTable,
    device: Device,
    notifyUser: typeof notify,
    undo: Pick<UndoStack, 'announce' | 'push'>,
  ) {
    this.#undo = undo;
    [this.#table, this.#device, this.#notify] = [table, device, notifyUser];
    this.#openId = device.settings.openView ?? null;
    table.colours.view = this.#openId ?? ALL_VIEW;
  }

  get openId(): string | null {
    return this.#openId;
  }

  /** Call when the table's screen closes. An undo may follow later. */
  close(): void {
    this.#isClosed = true;
  }

  get layout(): Layout {
    return this.#layout;
  }

  setLayout(layout: Layout): void {
    this.#layout = layout;
    this.by = (layout === this.saved?.layout ? this.saved.by : this.candidates[0]?.name) ?? null;
    const { until, resource, period } = layout === this.saved?.layout ? this.saved : DEFAULT_ARRANGEMENT;
    [this.until, this.resource, this.period] = [until, resource, period];
    if (layout !== 'table') this.#table.groupBy = null;
  }

  /** Sorts in ascending order. @param column That of `MANUAL_ORDER` clears the sort. */
  sortBy(column: string): void {
    this.#table.order = { column, isDown: false };
    this.#device.saveSortOrder(this.#table.order);
  }

  /** Opens a view as it is saved. @param id `null` opens "All". */
  show(id: string | null): void {
    this.#setOpen(id);
    if (id === null) this.#apply({ ...DEFAULT_ARRANGEMENT, ...sortingOf(this.#device.settings.order ?? MANUAL_ORDER) });
    else this.sync();
  }

  reset(): void {
    this.show(this.#openId);
  }

  /** Applies the saved view, except for the properties that the user changed. Call it whenever `saved` changes. */
  sync(): void {
    const [{ open, saved }, applied] = [this, this.#applied];
    if (this.#openId === null || this.isLoading) return;
    if (open === undefined || saved === undefined) {
      // The arrangement stays on the screen, so that the user can save it again.
      if (applied !== null) this.#notify('info', t('viewGone', { name: visible(applied.name) }));
      return this.#setOpen(null);
    }
    const changed = applied === null ? [] : differences(this.current, applied.arrangement);
    this.#apply({ ...saved, ...pickArrangement(this.current, changed) });
    this.#applied = { name: open.name, arrangement: saved };
  }

  /** Saves only the changed properties, so that a teammate's concurrent change of another property survives. */
  async save(): Promise<void> {
    const { open, saved, current } = this;
    if (open === undefined || saved === undefined) return;
    const changed = differences(current, saved);
    await this.#change(
      [{ view: open.id, set: pickArrangement(current, changed) }],
      t('viewSaved', { name: visible(open.name) }),
    );
  }

  saveAs(name: string): Promise<void> {
    const used = PROPERTIES.filter((property) => this.current[property] !== null);
    const colours = this.#table.colours.rules;
    return this.#create({ ...pickArrangement(this.current, used), ...(colours.length > 0 && { colours }), name });
  }

  saveColours(rules: readonly ColourRule[]): Promise<void> {
    const { open } = this;
    const name = open?.name ?? t('all');
    const done = t('viewSaved', { name: visible(name) });
    const colours = rules.length === 0 ? null : rules;
    if (open !== undefined) return this.#change([{ view: open.id, set: { colours } }], done);
    return this.#change(
      [colours === null ? { view: ALL_VIEW, remove: true } : { view: ALL_VIEW, set: { name, colours } }],
      done,
    );
  }

  async duplicate(): Promise<void> {
    if (this.open === undefined) return;
    const { id: _id, ...view } = this.open;
    await this.#create({ ...view, name: this.#copyName(view) });
  }

  async rename(name: string): Promise<void> {
    if (this.open !== undefined) await this.#change([{ view: this.open.id, set: { name } }]);
  }

  async remove(): Promise<void> {
    const { open } = this;
    if (open === undefined) return;
    this.show(null);
    await this.#change([{ view: open.id, remove: true }], t('viewDeleted', { name: visible(open.name) }), () =>
      this.show(open.id),
    );
  }

  /** Removes the suspended filters from the saved view. */
  async dropSuspended(): Promise<void> {
    const { open, saved } = this;
    if (open !== undefined && saved !== undefined)
      await this.#change(
        [{ view: open.id, set: { filters: saved.filters } }],
        t('viewSaved', { name: visible(open.name) }),
      );
  }

  /** Declares a column by which the current layout can place records. */
  async addLayoutColumn(): Promise<void> {
    const table = this.#table;
    const isBoard = this.#layout === 'board';
    const taken = [
      table.nameTitle,
      ...table.allColumns.flatMap(({ name, label }) => [name, label]),
      ...table.schema.columns.map(({ field }) => field),
    ];
    const label = freeName(t(isBoard ? 'statusColumn' : 'dateColumn'), taken);
    const set = isBoard
      ? ({ label, kind: 'choice', choices: [t('toDo'), t('inProgress'), t('done')] } as const)
      : ({ label, kind: 'date' } as const);
    this.by = label;
    await this.#change([...table.declare(), { column: label, set }], t('columnAdded', { name: label }));
  }

  async #create(set: Extract<SchemaChange, { view: string; set: unknown }>['set']): Promise<void> {
    const id = newWriteId();
    const saving = this.#change([{ view: id, set }]);
    this.show(id);
    await saving;
  }

  #copyName({ name }: Pick<SavedView, 'name'>): string {
    return freeName(
      name,
      this.all.map((view) => view.name),
    );
  }

  /** @param done The text of a toast. A change without one can be undone too. */
  async #change(changes: readonly SchemaChange[], done?: string, onUndone?: () => void): Promise<void> {
    try {
      const { schema } = this.#table;
      const inverse = await schema.change(changes);
      const undo = async (): Promise<void> => {
        await schema.change(inverse);
        if (!this.#isClosed) onUndone?.();
      };
      if (done === undefined) this.#undo.push({ label: t('viewsChanged'), undo, editor: this });
      else this.#undo.announce({ label: done, undo, editor: this });
    } catch (error) {
      this.#notify('error', t('notSaved', { reason: displayMessageOf(error) }));
    }
  }

  #setOpen(id: string | null): void {
    [this.#openId, this.#applied] = [id, null];
    this.#table.colours.view = id ?? ALL_VIEW;
    this.#device.saveOpenView(id);
  }

  /** Sets only the properties that differ, because each of them sorts or filters all rows. */
  #apply(wanted: Arrangement): void {
    const table = this.#table;
    const changed = new Set(differences(this.current, wanted));
    [this.#layout, this.by] = [wanted.layout, wanted.by];
    [this.until, this.resource, this.period] = [wanted.until, wanted.resource, wanted.period];
    if (changed.has('search')) table.filter = wanted.search ?? '';
    if (changed.has('filters')) table.columnFilters = columnFilters(wanted.filters);
    if (changed.has('sort') || changed.has('rowOrder')) table.order = sortOrderOf(wanted);
    if (changed.has('groupBy')) table.groupBy = wanted.groupBy;
    if (changed.has('fields')) table.fields = wanted.fields;
  }
}
