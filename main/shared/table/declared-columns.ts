/** Declared columns, whose cells may differ from the stored values: results of formulas, titles of links, and people. */
import type { ColumnSpec } from '../../contract/index.ts';
import { renamedValue } from '../columns/choices.ts';
import { columnTypeOf, hasTrait, hasUnit } from '../fields/column-types.ts';
import type { DecimalMark } from '../merge/amounts.ts';
import { isRecordId } from '../record-id.ts';
import type { TableColumn } from './columns.ts';
import { foldCaseAndAccents, rowFieldValue, type TableRow } from './rows.ts';

export interface CellSources {
  /** The result of a formula column. */
  result(field: string, row: TableRow): unknown;
  /** The title of a linked record. `null` if the record is gone, and `undefined` while it loads. */
  title(id: string): string | null | undefined;
  /** Returns a person's current name. */
  person(name: string): string;
  /** A formula column with the currency of its results. It is for display, and must not be saved. */
  shown(spec: ColumnSpec): ColumnSpec;
}

/**
 * @param observedMark Set if the field's strings are amounts.
 * @param sample The rows that decide whether a formula is numeric.
 */
export function declaredColumn(
  spec: ColumnSpec,
  cells: CellSources,
  observedMark?: DecimalMark,
  sample: readonly TableRow[] = [],
): TableColumn {
  const shown = spec.kind === 'formula' ? cells.shown(spec) : spec;
  // Saved filters name a formula's results without the derived currency.
  const type = shown === spec ? columnTypeOf(spec) : { ...columnTypeOf(spec), format: columnTypeOf(shown).format };
  const valueOf = readerOf(spec, cells);
  // Amounts that are stored as text keep sorting by value.
  const decimalMark = spec.kind === 'text' ? observedMark : undefined;
  return {
    name: spec.field,
    label: spec.label,
    spec: shown,
    type,
    isNumeric:
      spec.kind === 'formula'
        ? sample.some((row) => typeof valueOf(row) === 'number')
        : type.filter === 'numbers' || decimalMark !== undefined,
    valueOf,
    textOf: (row) => type.format(valueOf(row)),
    ...(decimalMark !== undefined && { decimalMark }),
  };
}

/** Returns the folded text that a row shows beyond its stored values, or `undefined` if no column has such text. */
export function computedTextOf(
  specs: readonly ColumnSpec[],
  cells: CellSources,
): ((row: TableRow) => string) | undefined {
  const columns = specs
    .filter(({ kind, deleted }) => (hasTrait(kind, 'computed') || hasUnit(kind)) && deleted !== true)
    .map((spec) => declaredColumn(spec, cells));
  return columns.length === 0
    ? undefined
    : (row) => foldCaseAndAccents(columns.map(({ textOf }) => textOf(row)).join('\n'));
}

function readerOf({ field, kind }: ColumnSpec, cells: CellSources): (row: TableRow) => unknown {
  if (kind === 'formula') return (row) => cells.result(field, row);
  if (kind === 'person') {
    const person = (name: string): string => cells.person(name);
    return (row) => renamedValue(rowFieldValue(row, field), person);
  }
  if (kind !== 'link') return (row) => rowFieldValue(row, field);
  return (row) => {
    const value = rowFieldValue(row, field);
    if (typeof value !== 'string') return value;
    // A link shows its id if the record is gone.
    const title = isRecordId(value) ? cells.title(value) : null;
    return title === null ? value : title;
  };
}
