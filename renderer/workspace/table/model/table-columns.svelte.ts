/** The columns of an open table: the declared ones in their order, then the other fields of the records. */
import type { ColumnSpec, SchemaChange } from '../../../../main/contract/index.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import {
  clampWidth,
  SHOWN_COLUMNS_MAX,
  compactWidth,
  initialWidth,
  inUserOrder,
  widenedColumns,
  withNewColumns,
  type Column,
  type ObservedColumn,
} from '../columns.ts';
import { columnKind, KIND_SAMPLE_ROWS, titledColumn, undeclaredColumn } from '../../../../main/shared/table/columns.ts';
import { t } from '../messages.ts';
import { computedTextOf, declaredColumn } from '../../../../main/shared/table/declared-columns.ts';
import { NAME_COLUMN, repeatsNames, type TableRow } from '../../../../main/shared/table/rows.ts';
import { isImportedColumn, nameColumn } from '../../../../main/shared/table/name-column.ts';
import type { ViewSettings } from '../../../context/view-settings.ts';
import type { ComputedCells } from './computed-cells.svelte.ts';
import { titleColumn } from '../../../../main/shared/columns/roles.ts';
import { bodyFieldOf } from '../../../../main/shared/merge/body-field.ts';

export class TableColumns {
  readonly #schema: FolderSchema;
  readonly #computed: ComputedCells;

  #observed = $state.raw<readonly ObservedColumn[]>(withNewColumns([], []));
  /**
   * The observed columns, except those that only repeat the records' names. They are in the order in which they
   * qualified, so that a new column never pushes out one that the user may be editing.
   */
  #useful = $state.raw<ReadonlySet<string>>(new Set([NAME_COLUMN]));
  /** The name field, while it is shown only because a changed row differs there. A rename changes the key first. */
  #differing: string | undefined;
  /** The first rows, as they were loaded. They decide the width and alignment of computed columns. */
  #sample = $state.raw<readonly TableRow[]>([]);
  /** The widths that the user set, by column name. */
  #widths = $state.raw<ReadonlyMap<string, number>>(new Map());
  /** The order of the undeclared columns on this device. */
  readonly #places: readonly string[];
  /** The columns that a view has chosen, in order. */
  fields = $state.raw<readonly string[] | null>(null);

  /** The field of the imported column that is shown as the names, and that a rename changes. */
  readonly importedNameField = $derived.by(() => {
    const observed = new Set(this.#observed.map(({ name }) => name));
    return nameColumn(this.#schema.columns, ({ field }) => observed.has(field) && !this.#useful.has(field))?.field;
  });
  /** The field that repeats the records' names, such as "Inventory no.". */
  readonly nameField = $derived(
    this.importedNameField ?? this.#observed.find(({ name }) => !this.#useful.has(name))?.name,
  );
  /** The column that the first one shows instead of the keys. */
  readonly title = $derived.by(() => titleColumn(this.#schema.columns));
  readonly #unsized = $derived.by(() => this.#build());
  /** Includes hidden columns, but neither deleted ones nor the body. */
  readonly all = $derived(
    this.#unsized.map((column) => ({
      ...column,
      widthPx: this.#widths.get(column.name) ?? column.widthPx,
      isResized: this.#widths.has(column.name),
    })),
  );
  readonly #chosen = $derived.by(() => this.#choose());
  readonly visible = $derived.by(() => this.#withinLimit());
  /** The number of columns that exceed `SHOWN_COLUMNS_MAX`. */
  readonly omitted = $derived(this.#chosen.length - this.visible.length);
  /** Returns the folded text that a row shows beyond its stored values. `undefined` if no column has such text. */
  readonly computedText = $derived.by(() => this.#newComputedText());

  constructor(schema: FolderSchema, computed: ComputedCells, { widths = {}, places = [] }: ViewSettings) {
    this.#schema = schema;
    this.#computed = computed;
    this.#widths = new Map(Object.entries(widths).map(([name, widthPx]) => [name, clampWidth(widthPx)]));
    this.#places = places;
  }

  named(name: string): Column | undefined {
    return this.all.find((column) => column.name === name);
  }

  /** Adds and widens columns for rows that were loaded. */
  observeLoaded(rows: readonly TableRow[]): void {
    this.#observed = widenedColumns(this.#observed, rows);
    this.#observe(rows, []);
  }

  /**
   * Adds columns for rows that changed. A column that the user added stays visible, even if it repeats the name.
   * @param all All rows, after the change.
   */
  observeChanged(rows: readonly TableRow[], all: readonly TableRow[]): void {
    const nameField = this.#differing ?? this.nameField;
    // A row is sampled while it is still blank, so a formula may yield its first number only now.
    const formulas = this.all.filter(({ spec, isNumeric }) => spec?.kind === 'formula' && !isNumeric);
    const numeric = rows.find((row) => formulas.some(({ valueOf }) => typeof valueOf(row) === 'number'));
    if (numeric !== undefined) this.#sample = [...this.#sample, numeric];
    const conflicts = rows.filter(({ inConflict }) => inConflict);
    if (conflicts.length > 0)
      this.#observed = [...widenedColumns(this.#observed.slice(0, 1), conflicts), ...this.#observed.slice(1)];
    const observed = new Set(this.#observed.map(({ name }) => name));
    this.#observe(
      rows,
      this.#schema.columns.flatMap(({ field, kind, inferredKind }) =>
        observed.has(field) || kind === inferredKind ? [] : field,
      ),
    );
    this.#differing = nameField !== undefined && this.#useful.has(nameField) ? nameField : undefined;
    if (this.#differing !== undefined && this.#repeatsNames(all, this.#differing))
      this.#useful = new Set([...this.#useful].filter((name) => name !== nameField));
  }

  setWidth(name: string, widthPx: number): void {
    this.#widths = new Map([...this.#widths, [name, widthPx]]);
  }

  /** The changes that declare the undeclared columns as they are now. No kind describes nested JSON, so it is left out. */
  declare(rows: readonly TableRow[]): readonly SchemaChange[] {
    return this.all.flatMap(({ name, spec }) => {
      const kind = name === NAME_COLUMN || spec !== undefined ? 'json' : columnKind(rows, name);
      return kind === 'json' ? [] : [{ column: name, set: { label: name, kind: kind === 'empty' ? 'text' : kind } }];
    });
  }

  #observe(rows: readonly TableRow[], useful: readonly string[]): void {
    this.#observed = withNewColumns(this.#observed, rows);
    const added = this.#observed.filter(
      ({ name }) => !this.#useful.has(name) && (useful.includes(name) || !this.#repeatsNames(rows, name)),
    );
    if (added.length > 0) this.#useful = new Set([...this.#useful, ...added.map(({ name }) => name)]);
    if (this.#sample.length >= KIND_SAMPLE_ROWS) return;
    const sampled = new Set(this.#sample.map(({ key }) => key));
    const fresh = rows.slice(0, KIND_SAMPLE_ROWS).filter(({ key }) => !sampled.has(key));
    if (fresh.length > 0) this.#sample = [...this.#sample, ...fresh];
  }

  #repeatsNames(rows: readonly TableRow[], field: string): boolean {
    return repeatsNames(rows, field, this.#schema.column(field));
  }

  #build(): readonly Column[] {
    const specs = new Map(this.#schema.columns.map((spec) => [spec.field, spec]));
    const observed = new Map(this.#observed.map((column) => [column.name, column]));
    const nameLabel = this.nameField === undefined ? t('name') : (specs.get(this.nameField)?.label ?? this.nameField);
    const { title } = this;
    const body = bodyFieldOf(this.#schema.columns);
    const [first, ...undeclared] = inUserOrder(this.#observed, this.#places)
      .filter(({ name }) => this.#useful.has(name) && !specs.has(name) && name !== body)
      .map((column) => undeclaredColumn(column, column.name || nameLabel));
    const declared = [...specs.values()]
      .filter(({ field, deleted }) => deleted !== true && field !== body)
      .filter((spec) =>
        title === undefined && isImportedColumn(spec)
          ? spec.field !== this.importedNameField
          : spec.field === title?.field || this.#useful.has(spec.field) || !observed.has(spec.field),
      )
      .map((spec) => this.#declared(spec, observed.get(spec.field)));
    const widthPx = declared.find(({ name }) => name === title?.field)?.widthPx ?? 0;
    const names = title === undefined ? first : { ...titledColumn(title), widthPx };
    return [...(names === undefined ? [] : [names]), ...declared, ...undeclared];
  }

  #declared(spec: ColumnSpec, observed: ObservedColumn | undefined): Column {
    const column = declaredColumn(spec, this.#computed, observed?.decimalMark, this.#sample);
    const storedPx = spec.kind === 'text' ? (observed?.widthPx ?? 0) : 0;
    const widthPx = Math.max(storedPx, initialWidth(column, this.#sample));
    return { ...column, widthPx, compactPx: Math.max(storedPx, compactWidth(column, this.#sample)) };
  }

  #choose(): readonly Column[] {
    const { fields, title } = this;
    const all = this.all.filter(({ name }) => name !== title?.field);
    if (fields === null) return all.filter(({ spec }) => spec?.hidden !== true);
    return inUserOrder(
      all.filter(({ name }) => name === NAME_COLUMN || fields.includes(name)),
      fields,
    );
  }

  #withinLimit(): readonly Column[] {
    if (this.#chosen.length <= SHOWN_COLUMNS_MAX) return this.#chosen;
    const chosen = new Set(this.#chosen.map(({ name }) => name));
    const byPriority = new Set([NAME_COLUMN, ...this.#schema.columns.map(({ field }) => field), ...this.#useful]);
    const kept = new Set([...byPriority].filter((name) => chosen.has(name)).slice(0, SHOWN_COLUMNS_MAX));
    return this.#chosen.filter(({ name }) => kept.has(name));
  }

  #newComputedText(): ((row: TableRow) => string) | undefined {
    const compute = computedTextOf(this.#schema.columns, this.#computed);
    if (compute === undefined) return undefined;
    // The texts are valid for one generation of computed cells.
    void this.#computed.generation;
    const texts = new WeakMap<TableRow, string>();
    return (row) => {
      let text = texts.get(row);
      if (text !== undefined) return text;
      text = compute(row);
      texts.set(row, text);
      return text;
    };
  }
}
