/** Applies the colour rules of the open view. Only the rows that are shown are tested. */
import type { ColourRule, ColumnSpec } from '../../../../main/contract/index.ts';
import type { compileFormulas } from '../../../../main/shared/formula/formulas.ts';
import { columnFilters, isApplicable } from '../../../../main/shared/table/arrangement.ts';
import { ALL_VIEW, colourRules } from '../../../../main/shared/table/colour-rules.ts';
import { filterFor, passes } from '../../../../main/shared/table/column-filter.ts';
import type { TableRow } from '../../../../main/shared/table/rows.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { LinkedRecords } from '../../../content/columns/linked-records.svelte.ts';
import type { Column } from '../columns.ts';
import { viewer } from '../model/computed-cells.svelte.ts';

/** A rule's formula is computed as a column with this field. No declared column can have it. */
export const RULE_FIELD = '__proto__';

interface Table {
  readonly schema: FolderSchema;
  readonly links: LinkedRecords;
  readonly allColumns: readonly Column[];
}

export class RowColours {
  readonly #table: Table;
  readonly #today: () => string;
  #compile = $state.raw<typeof compileFormulas>();
  /** The id of the saved view whose rules apply. */
  view = $state(ALL_VIEW);

  readonly #saved = $derived.by(() => this.#table.schema.views.find(({ id }) => id === this.view));
  readonly rules = $derived(colourRules(this.#saved));
  readonly #day = $derived.by(() => this.#today());
  readonly #tests = $derived(this.rules.map((rule) => ({ rule, test: this.testOf(rule) })));

  /** @param today Reactive. */
  constructor(table: Table, today: () => string) {
    [this.#table, this.#today] = [table, today];
  }

  /** Loads the interpreter if a rule has a formula. Until then, no row meets such a rule. */
  async prepare(rules = this.rules): Promise<void> {
    if (rules.some((rule) => 'formula' in rule))
      this.#compile ??= (await import('../../../../main/shared/formula/formulas.ts')).compileFormulas;
  }

  /** The first rule that the row meets. A row whose values are unavailable meets none. */
  of(row: TableRow): ColourRule | undefined {
    return row.text === undefined ? undefined : this.#tests.find(({ test }) => test(row))?.rule;
  }

  /** No row meets a rule whose column is deleted, or whose formula fails. */
  testOf(rule: ColourRule): (row: TableRow) => boolean {
    const { schema, links, allColumns } = this.#table;
    if ('filter' in rule) {
      const column = allColumns.find(({ name }) => name === rule.filter.field);
      const filter = columnFilters([rule.filter]).get(rule.filter.field);
      if (column === undefined || filter === undefined || !isApplicable(rule.filter, allColumns)) return () => false;
      return passes(filterFor(viewer(), filter, column), column);
    }
    const spec: ColumnSpec = { field: RULE_FIELD, label: '', kind: 'formula', formula: rule.formula };
    const formulas = this.#compile?.([...schema.columns, spec], links.sources(schema.bucket, this.#day));
    return (row) => formulas?.valueOf(RULE_FIELD, row) === true;
  }
}
