/** Converts between stored colour rules and the form that edits them. */
import type { ColourRule, RowColour, ViewFilter } from '../../../../main/contract/index.ts';
import { baseOf } from '../../../../main/shared/fields/column-types.ts';
import { quoteName } from '../../../../main/shared/formula/tokens.ts';
import { comparisonFormula, pastFormula, soonFormula } from '../../../../main/shared/table/colour-formulas.ts';
import { filterKindOf } from '../../../../main/shared/table/column-filter.ts';
import type { TableColumn } from '../../../../main/shared/table/columns.ts';
import { NAME_COLUMN, type TableRow } from '../../../../main/shared/table/rows.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { t } from './messages.ts';

export interface RuleDraft {
  name: string;
  colour: RowColour;
  /** `null` if the user writes the formula. */
  field: string | null;
  /** `''` if the rule uses `filter`. */
  formula: string;
  filter: ViewFilter | undefined;
}

interface Table {
  readonly allColumns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
}

const SOON_DAYS = [7, 30];

export function ruleColumns({ allColumns }: Table): readonly TableColumn[] {
  return allColumns.filter(({ name }) => name !== NAME_COLUMN);
}

/** The conditions on offer for a column. The formula `''` stands for the column's filter. */
export function conditionsOf(table: Table, column: TableColumn): readonly { label: string; formula: string }[] {
  const { name } = column;
  const kind = filterKindOf(column, table.rows);
  const filter = { label: t(kind === 'values' ? 'oneOf' : 'between'), formula: '' };
  const empty = { label: t('isEmpty'), formula: `ISBLANK(${quoteName(name)})` };
  if (kind === 'values') return baseOf(column.spec?.kind) === 'boolean' ? [filter] : [filter, empty];
  if (kind === 'days')
    return [
      { label: t('isPast'), formula: pastFormula(name) },
      { label: t('isToday'), formula: soonFormula(name, 0) },
      ...SOON_DAYS.map((count) => ({ label: t('isSoon', { count }), formula: soonFormula(name, count) })),
      filter,
      empty,
    ];
  const comparisons = table.allColumns
    .filter((other) => other.isNumeric && other.name !== name)
    .flatMap((other) => [
      { label: t('isBelow', { column: visible(other.label) }), formula: comparisonFormula(name, '<', other.name) },
      { label: t('isAbove', { column: visible(other.label) }), formula: comparisonFormula(name, '>', other.name) },
    ]);
  return [filter, ...comparisons, empty];
}

/** The first condition of a column, or an empty formula without a column. */
export function firstCondition(table: Table, column: TableColumn | undefined): Omit<RuleDraft, 'name' | 'colour'> {
  return {
    field: column?.name ?? null,
    formula: (column && conditionsOf(table, column)[0]?.formula) ?? '',
    filter: undefined,
  };
}

export function draftOf(table: Table, rule: ColourRule): RuleDraft {
  const { name, colour } = rule;
  if ('filter' in rule) return { name, colour, field: rule.filter.field, formula: '', filter: rule.filter };
  const column = ruleColumns(table).find((one) =>
    conditionsOf(table, one).some(({ formula }) => formula === rule.formula),
  );
  return { name, colour, field: column?.name ?? null, formula: rule.formula, filter: undefined };
}

/** Returns `undefined` while the draft has no condition. */
export function ruleOf({ name, colour, formula, filter }: RuleDraft): ColourRule | undefined {
  const mark = { name: name.trim(), colour };
  return formula.trim() === '' ? filter && { ...mark, filter } : { ...mark, formula };
}
