/** The columns that a board or a calendar uses. */
import { filterKindOf } from '../../../../main/shared/table/column-filter.ts';
import type { Column } from '../columns.ts';
import type { RecordTable } from '../record-table.svelte.ts';
import { NAME_COLUMN } from '../../../../main/shared/table/rows.ts';
import type { Arrangement, Layout } from '../../../../main/shared/table/arrangement.ts';

/** The number of columns on a card until the user chooses them. */
const CARD_COLUMNS = 3;

/** The columns that can supply a board's lanes or a calendar's days. */
export function layoutColumns(table: Pick<RecordTable, 'allColumns' | 'rows'>, layout: Layout): readonly Column[] {
  if (layout === 'table') return [];
  return table.allColumns.filter((column) =>
    layout === 'board' ? column.spec?.kind === 'choice' : filterKindOf(column, table.rows) === 'days',
  );
}

/** The columns on a board's cards. The lane already shows the value of `by`. */
export function cardColumns(
  { columns, fields }: Pick<RecordTable, 'columns' | 'fields'>,
  by: Column | undefined,
): readonly Column[] {
  const others = columns.filter(({ name }) => name !== NAME_COLUMN && name !== by?.name);
  return fields === null ? others.slice(0, CARD_COLUMNS) : others;
}

interface CalendarSettings extends Pick<Arrangement, 'until' | 'resource'> {
  /** The date columns. */
  readonly candidates: readonly Column[];
  readonly byColumn: Column | undefined;
}

/** The columns that can hold a booking's end and its resource, and the chosen ones if they still can. */
export function bookingColumns(
  { allColumns, titleColumn }: Pick<RecordTable, 'allColumns' | 'titleColumn'>,
  { candidates, byColumn, until, resource }: CalendarSettings,
): Record<'ends' | 'resources', readonly Column[]> & Record<'end' | 'resource', Column | undefined> {
  const ends = candidates.filter(({ name }) => name !== byColumn?.name && name !== NAME_COLUMN);
  const resources = allColumns.filter((column) => !candidates.includes(column) && column.name !== titleColumn?.name);
  return {
    ends,
    resources,
    end: ends.find(({ name }) => name === until),
    resource: resources.find(({ name }) => name === (resource === titleColumn?.name ? NAME_COLUMN : resource)),
  };
}
