/** The cells of a table that are not stored as they are shown: results of formulas, titles of links, and people. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import { typeOf, type ColumnType } from '../../../../main/shared/fields/column-types.ts';
import type { compileFormulas } from '../../../../main/shared/formula/formulas.ts';
import { isRecordId } from '../../../../main/shared/record-id.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { LinkedRecords } from '../../../content/columns/linked-records.svelte.ts';
import { valueIn, type TableRow } from '../../../../main/shared/table/rows.ts';
import type { Viewer } from '../../../../main/shared/table/column-filter.ts';
import { currentPerson, ownPerson, personResolver } from '../../../client/people.ts';

export const COMPUTED_KINDS: ReadonlySet<ColumnSpec['kind']> = new Set(['formula', 'link', 'person']);

/** Reactive. */
export function viewer(): Viewer {
  return { me: ownPerson(), person: personResolver() };
}

export class ComputedCells {
  readonly #schema: FolderSchema;
  readonly #links: LinkedRecords;
  readonly #today: () => string;
  #compile = $state.raw<typeof compileFormulas>();

  readonly #day = $derived.by(() => this.#today());
  /** Replaced whenever something changes on which the cells of an unchanged row depend. */
  readonly generation = $derived.by(() => this.#newGeneration());

  /** @param today Reactive. */
  constructor(schema: FolderSchema, links: LinkedRecords, today: () => string) {
    this.#schema = schema;
    this.#links = links;
    this.#today = today;
  }

  /** Loads the interpreter if the folder has a formula. Until then, formula cells are empty. */
  async prepare(): Promise<void> {
    if (this.#schema.columns.some(({ kind }) => kind === 'formula'))
      this.#compile ??= (await import('../../../../main/shared/formula/formulas.ts')).compileFormulas;
  }

  /** Returns the function that reads a declared column's value from a row. */
  readerOf({ field, kind }: ColumnSpec): (row: TableRow) => unknown {
    if (kind === 'formula') return (row) => this.#result(field, row);
    if (kind === 'link') return (row) => this.#title(valueIn(row, field));
    if (kind !== 'person') return (row) => valueIn(row, field);
    return (row) => {
      const value = valueIn(row, field);
      return typeof value === 'string' ? currentPerson(value) : value;
    };
  }

  /** The column with the currency of its results. It is for display, and must not be saved. */
  shown(spec: ColumnSpec): ColumnSpec {
    return spec.kind === 'formula' ? (this.generation.formulas?.shown(spec) ?? spec) : spec;
  }

  /** Saved filters name a formula's results without the derived currency. */
  typeOf(spec: ColumnSpec): ColumnType {
    const shown = this.shown(spec);
    return shown === spec ? typeOf(spec) : { ...typeOf(spec), format: typeOf(shown).format };
  }

  #newGeneration() {
    const sources = this.#links.sources(this.#schema.bucket, this.#day);
    return {
      formulas: this.#compile?.(this.#schema.columns, sources),
      /** By field. A row is immutable, so its results stay valid. */
      results: new Map<string, WeakMap<TableRow, unknown>>(),
    };
  }

  #result(field: string, row: TableRow): unknown {
    const { formulas, results } = this.generation;
    if (formulas === undefined || row.text === undefined) return null;
    let byRow = results.get(field);
    if (byRow === undefined) results.set(field, (byRow = new WeakMap()));
    const cached = byRow.get(row);
    if (cached !== undefined) return cached;
    const result = formulas.valueOf(field, row);
    byRow.set(row, result);
    return result;
  }

  /** A link is empty while it loads. It shows its id if the record is gone. */
  #title(value: unknown): unknown {
    if (typeof value !== 'string' || !isRecordId(value)) return value;
    const record = this.#links.get(value);
    return record === null ? value : record && this.#links.titleOf(record);
  }
}
