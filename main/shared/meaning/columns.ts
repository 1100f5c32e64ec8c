/** Finds the columns that a name can mean, and gives each column a name that means only it. */
import type { ColumnSpec } from '../../contract/data/tables.ts';

type Columns = readonly ColumnSpec[];
/** One way to read a name. */
interface Rule {
  /** `undefined` if the rule skips the column. */
  readonly nameOf: (column: ColumnSpec) => string | undefined;
  readonly normalize?: (name: string) => string;
}

const isLive = ({ deleted }: ColumnSpec): boolean => deleted !== true;
const lower = (name: string): string => name.toLowerCase();
const folded = (name: string): string => lower(name.normalize('NFC').replaceAll(/\s+/g, ' ').trim());
const liveField: Rule['nameOf'] = (column) => (isLive(column) ? column.field : undefined);
const liveLabel: Rule['nameOf'] = (column) => (isLive(column) ? column.label : undefined);

const FIELD: Rule = { nameOf: ({ field }) => field };
const LABEL: Rule = { nameOf: liveLabel };
const IN_ANY_CASE = [liveField, liveLabel].map((nameOf): Rule => ({ nameOf, normalize: lower }));
const IN_ANY_SPACING = [liveLabel, liveField].map((nameOf): Rule => ({ nameOf, normalize: folded }));

/**
 * Reads a name from a program or a stored formula: as a field, then as a label, then as either in any letter case.
 * Only its exact field names a deleted column. Several results mean that the name is ambiguous.
 */
export function columnsNamed(name: string, columns: Columns): Columns {
  return firstMatches(name, columns, [FIELD, LABEL, ...IN_ANY_CASE]);
}

/** Reads a name that a person typed. The result of `nameOfColumn` comes first, and spacing may differ. */
export function columnsShownAs(name: string, columns: Columns): Columns {
  const typed = folded(name);
  const nameOf: Rule['nameOf'] = (column) =>
    typed.startsWith(folded(column.label)) ? nameOfColumn(column, columns) : undefined;
  return firstMatches(name, columns, [{ nameOf }, { nameOf, normalize: lower }, FIELD, LABEL, ...IN_ANY_SPACING]);
}

/** A column's label, followed by its field if the label alone could mean another column. */
export function nameOfColumn(column: ColumnSpec, columns: Columns): string {
  const { field, label } = column;
  const rivals = columns.filter((other) => other.field !== field && lower(other.label) === lower(label));
  return rivals.some((other) => isLive(other) || !isLive(column)) ? `${label} (${field})` : label;
}

/** Reads a name that no column declares as one of a record's fields: exactly, or else in any letter case. */
export function fieldNamed(name: string, values: object): string | undefined {
  return Object.hasOwn(values, name) ? name : Object.keys(values).find((field) => lower(field) === lower(name));
}

/**
 * Returns the columns that each heading of a spreadsheet can mean; the first is given to no other heading. A heading is
 * a label, or else a field. A file that has both the label and the field of a column means it by the field.
 */
export function columnsOfHeadings(headings: readonly string[], columns: Columns): readonly Columns[] {
  const labels = new Set(columns.map(liveLabel));
  const plainField: Rule = { nameOf: (column) => (labels.has(column.field) ? undefined : liveField(column)) };
  const rules: Rule[] = [plainField, LABEL, FIELD, ...IN_ANY_SPACING, { nameOf: ({ label }) => label }];
  const matches = headings.map((): Columns => []);
  const free = new Set(columns);
  for (const rule of rules) {
    const named = byName(free, rule);
    for (const [at, heading] of headings.entries()) {
      const found = matches[at]?.length === 0 ? named(heading) : [];
      if (found[0] !== undefined && free.delete(found[0])) matches[at] = found;
    }
  }
  return matches;
}

/** The first column that each heading can mean. */
export function matchHeadings(headings: readonly string[], columns: Columns): readonly (ColumnSpec | undefined)[] {
  return columnsOfHeadings(headings, columns).map(([column]) => column);
}

/** The headings of an export. A label that an import could mistake for another column is replaced by the field. */
export function headingsOf(keyHeading: string, columns: Columns, otherFields: readonly string[]): readonly string[] {
  const uses = new Map<string, number>();
  for (const name of [keyHeading, '', ...otherFields, ...columns.map(({ label }) => label.trim())])
    uses.set(name, (uses.get(name) ?? 0) + 1);
  const usesField = ({ label }: ColumnSpec): boolean => uses.get(label.trim()) !== 1;
  const fields = new Set(columns.filter(usesField).map(({ field }) => field));
  return [
    keyHeading,
    ...columns.map((column) => (usesField(column) || fields.has(column.label) ? column.field : column.label)),
    ...otherFields,
  ];
}

function firstMatches(name: string, columns: Columns, rules: readonly Rule[]): Columns {
  for (const { nameOf, normalize = String } of rules) {
    const sought = normalize(name);
    const found = columns.filter((column) => {
      const own = nameOf(column);
      return own !== undefined && normalize(own) === sought;
    });
    if (found.length > 0) return found;
  }
  return [];
}

/** Indexes the columns for many lookups with one rule. */
function byName(columns: Iterable<ColumnSpec>, { nameOf, normalize = String }: Rule): (name: string) => Columns {
  const named = new Map<string, Columns>();
  for (const column of columns) {
    const name = nameOf(column);
    if (name !== undefined) named.set(normalize(name), [...(named.get(normalize(name)) ?? []), column]);
  }
  return (name) => named.get(normalize(name)) ?? [];
}
