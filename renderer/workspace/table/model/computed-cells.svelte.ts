/** The cells of a table that are not stored as they are shown: results of formulas, titles of links, and people. */
import type { ColumnSpec } from '../../../../main/contract/index.ts';
import type { compileFormulas } from '../../../../main/shared/formula/formulas.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { LinkedRecords } from '../../../content/columns/linked-records.svelte.ts';
import type { CellSources } from '../../../../main/shared/table/declared-columns.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';
import type { Viewer } from '../../../../main/shared/table/column-filter.ts';
import { currentPerson, ownPerson, personResolver } from '../../../client/people.ts';

/** Reactive. */
export function viewer(): Viewer {
  return { me: ownPerson(), person: personResolver() };
}

export class ComputedCells implements CellSources {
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

  person(name: string): string {
    return currentPerson(name);
  }

  shown(spec: ColumnSpec): ColumnSpec {
    return this.generation.formulas?.shown(spec) ?? spec;
  }

  #newGeneration() {
    const sources = this.#links.sources(this.#schema.bucket, this.#day);
    return {
      formulas: this.#compile?.(this.#schema.columns, sources),
      /** By field. A row is immutable, so its results stay valid. */
      results: new Map<string, WeakMap<TableRow, unknown>>(),
    };
  }

  result(field: string, row: TableRow): unknown {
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

  title(id: string): string | null | undefined {
    const record = this.#links.get(id);
    return record && this.#links.titleOf(record);
  }
}
