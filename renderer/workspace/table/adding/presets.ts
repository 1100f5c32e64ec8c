/** The values that a new row takes from the filters and from its group. */
import { hasTrait } from '../../../../main/shared/fields/column-types.ts';
import { PLAIN_NOTATION } from '../../../../main/shared/fields/notation.ts';
import { cellJson } from '../../../../main/shared/meaning/values.ts';
import { filterFor, passes, type ColumnFilter } from '../../../../main/shared/table/column-filter.ts';
import type { RowGroup } from '../../../../main/shared/table/row-order.ts';
import { NAME_COLUMN, type TableRow } from '../../../../main/shared/table/rows.ts';
import type { Column } from '../columns.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { rowFieldJson } from '../../editor/saving/field-change.ts';
import { viewer } from '../model/computed-cells.svelte.ts';

export type Preset = readonly (readonly [field: string, written: string])[];

/** Only a filter that admits a single value sets a field. */
export function filterPreset({ allColumns, columnFilters, rows }: RecordTable): Preset {
  return allColumns.filter(isStored).flatMap((column) => {
    const filter = columnFilters.get(column.name);
    const written = filter && onlyValue(filterFor(viewer(), filter, column), column, rows);
    return written === undefined ? [] : [[column.name, written] as const];
  });
}

export function groupPreset({ allColumns, groupBy, shown }: RecordTable, { from }: RowGroup): Preset {
  const column = allColumns.find(({ name }) => name === groupBy);
  const row = shown[from];
  if (column === undefined || row === undefined || !isStored(column)) return [];
  return [[column.name, rowFieldJson(row, column.name) ?? column.type?.blank ?? 'null']];
}

function isStored({ name, spec }: Column): boolean {
  return name !== NAME_COLUMN && spec?.kind !== 'formula';
}

function onlyValue(filter: ColumnFilter, column: Column, rows: readonly TableRow[]): string | undefined {
  if (filter.kind !== 'values') {
    const { from, to } = filter;
    return from === to && from !== null && from !== '' ? JSON.stringify(from) : undefined;
  }
  const [text = '', other] = filter.values;
  if (text === '' || other !== undefined) return undefined;
  const { name, spec, type } = column;
  // A name may contain a comma.
  if (spec?.kind === 'person') return JSON.stringify(text);
  if (spec !== undefined && !hasTrait(spec.kind, 'reference'))
    return cellJson(text, spec, { notation: PLAIN_NOTATION });
  // The filter holds a displayed text, such as a title. The matching rows hold the stored value.
  const [stored, rival] = new Set(rows.filter(passes(filter, column)).map((row) => rowFieldJson(row, name)));
  if (type === undefined) return stored ?? JSON.stringify(text);
  return rival === undefined ? stored : undefined;
}
