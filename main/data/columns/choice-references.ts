/** Renames a column's choices where filters, colour rules, defaults, reminders and formulas name them. */
import type { AutoValue, ColumnSpec, SavedView, TableSchema, ViewFilter } from '../../contract/index.ts';
import { formerNames, hasChoices, type Renames } from '../../shared/columns/choices.ts';
import { columnsNamed } from '../../shared/meaning/columns.ts';
import { comparedTextAt, renamedText } from '../../shared/formula/compared-texts.ts';
import { quoteText, tokenize } from '../../shared/formula/tokens.ts';
import { withColourRules } from '../../shared/table/colour-rules.ts';
import { propertyOf } from '../../shared/objects.ts';

/** The properties of columns and views that can name a choice. */
export const REFERRING_PROPERTIES: readonly string[] = [
  'filters',
  'formula',
  'reminder',
  'colours',
  'default',
  'onDone',
];

export interface FormulaChange {
  readonly bucket: string;
  readonly field: string;
  readonly from: string;
  readonly to: string;
}

/** Replaces the former names that a device has written without knowing of a rename. */
export function withCurrentReferences(schema: TableSchema): TableSchema {
  return schema.columns
    .filter((column) => column.formerChoices !== undefined && hasChoices(column))
    .reduce((result, column) => withRenamedReferences(result, column, formerNames(column)), schema);
}

export function withRenamedReferences(
  { columns, views }: TableSchema,
  column: ColumnSpec,
  renames: Renames,
): TableSchema {
  const renamed = (values: readonly string[]): string[] => [...new Set(values.map((one) => renames.get(one) ?? one))];
  const isColumn = ([name = '', ...linked]: readonly string[]): boolean =>
    linked.length === 0 && columnsNamed(name, columns)[0]?.field === column.field;
  // Release 0.4 stores any value under `default` and `onDone`.
  const inValue = <Auto extends AutoValue>(auto: Auto): Auto => {
    const value = propertyOf(auto, 'value');
    if (typeof value === 'string') return { ...auto, value: renames.get(value) ?? value };
    return Array.isArray(value) ? { ...auto, value: renamed(value as string[]) } : auto;
  };
  const inColumn = (spec: ColumnSpec): ColumnSpec => {
    const { formula, reminder, onDone = [] } = spec;
    const when = reminder?.when;
    return {
      ...spec,
      ...(spec.field === column.field && spec.default !== undefined && { default: inValue(spec.default) }),
      ...(Array.isArray(spec.onDone) && {
        onDone: onDone.map((one) => (propertyOf(one, 'field') === column.field ? inValue(one) : one)),
      }),
      ...(formula !== undefined && { formula: renamedFormula(formula, column, renames, isColumn) }),
      ...(when?.field === column.field &&
        Array.isArray(when.values) && { reminder: { ...reminder, when: { ...when, values: renamed(when.values) } } }),
    };
  };
  const inFilter = (filter: ViewFilter): ViewFilter =>
    filter.field === column.field && filter.kind === 'values' ? { ...filter, values: renamed(filter.values) } : filter;
  const inView = (view: SavedView): SavedView =>
    withColourRules({ ...view, ...(view.filters && { filters: view.filters.map(inFilter) }) }, (rule) =>
      'filter' in rule
        ? { ...rule, filter: inFilter(rule.filter) }
        : { ...rule, formula: renamedFormula(rule.formula, column, renames, isColumn) },
    );
  return { columns: columns.map(inColumn), views: views.map(inView) };
}

/** The changes of the formulas that reach the column through links, such as `Supplier.Status = "Open"`. */
export function linkedFormulaChanges(
  schemas: ReadonlyMap<string, TableSchema>,
  column: ColumnSpec,
  renames: Renames,
): FormulaChange[] {
  const columnAt = (bucket: string | undefined, [name = '', ...rest]: readonly string[]): ColumnSpec | undefined => {
    const found = columnsNamed(name, schemas.get(bucket ?? '')?.columns ?? [])[0];
    return found === undefined || rest.length === 0 ? found : columnAt(found.folder, rest);
  };
  return [...schemas].flatMap(([bucket, { columns }]) =>
    columns.flatMap(({ field, formula: from = '' }) => {
      const to = renamedFormula(from, column, renames, (path) => path.length > 1 && columnAt(bucket, path) === column);
      return to === from ? [] : { bucket, field, from, to };
    }),
  );
}

/** Changes only the texts that are compared with the column itself. Any other text may mean something else. */
function renamedFormula(
  formula: string,
  column: ColumnSpec,
  renames: Renames,
  isColumn: (path: readonly string[]) => boolean,
): string {
  const tokens = tokenize(formula);
  return tokens.reduceRight((text, token, at) => {
    const compared = comparedTextAt(tokens, at);
    const name = compared && isColumn(compared.path) ? renamedText(compared, column, renames) : undefined;
    return name === undefined ? text : text.slice(0, token.from) + quoteText(name) + text.slice(token.to);
  }, formula);
}
