/** The part of a view that decides which records appear and how, in a canonical form that can be compared. */
import type { SavedView, ViewFilter } from '../../contract/data/tables.ts';
import type { ColumnFilter } from './column-filter.ts';
import type { TableColumn } from './columns.ts';
import { BY_NAME, MANUAL_ORDER, NAME_COLUMN, type Order } from './rows.ts';

export type Layout = SavedView['layout'];

/** `null` stands for a property's default. */
export type Arrangement = { readonly layout: Layout } & {
  readonly [Name in Exclude<keyof SavedView, 'id' | 'name' | 'layout' | 'colours'>]-?: NonNullable<
    SavedView[Name]
  > | null;
};
type Sorting = Pick<Arrangement, 'sort' | 'rowOrder'>;
export type Property = keyof Arrangement;

/** The arrangement of "All". */
export const DEFAULT_ARRANGEMENT: Arrangement = {
  layout: 'table',
  by: null,
  until: null,
  resource: null,
  period: null,
  search: null,
  filters: null,
  sort: null,
  rowOrder: 'manual',
  groupBy: null,
  fields: null,
};
export const PROPERTIES = Object.keys(DEFAULT_ARRANGEMENT) as readonly Property[];

type KnownColumn = Pick<TableColumn, 'name' | 'spec' | 'type' | 'isNumeric'>;

export function differences(a: Arrangement, b: Arrangement): readonly Property[] {
  return PROPERTIES.filter((name) => JSON.stringify(a[name]) !== JSON.stringify(b[name]));
}

export function pickArrangement(arrangement: Arrangement, properties: readonly Property[]): Partial<Arrangement> {
  return Object.fromEntries(properties.map((name) => [name, arrangement[name]]));
}

/** A saved view without the settings that these columns cannot apply. The saved view keeps those settings. */
export function arrangementOf(view: SavedView, columns: readonly KnownColumn[]): Arrangement {
  const has = (field: string): boolean => field === NAME_COLUMN || columns.some(({ name }) => name === field);
  const { layout, by, search = '', filters = [], groupBy, fields } = view;
  return {
    layout,
    by: by ?? null,
    ...calendarSettings(view),
    search: search.trim() || null,
    filters: viewFilters(columnFilters(filters.filter((filter) => isApplicable(filter, columns)))),
    ...sortingOf(orderOfView(view, has)),
    groupBy: groupBy !== undefined && has(groupBy) ? groupBy : null,
    fields: fields?.filter(has) ?? null,
  };
}

/** Release 0.4 stores any value under these properties. */
function calendarSettings({ until, resource, period }: SavedView): Pick<Arrangement, 'until' | 'resource' | 'period'> {
  return {
    until: typeof until === 'string' ? until : null,
    resource: typeof resource === 'string' ? resource : null,
    period: period === 'week' ? period : null,
  };
}

/** The filters whose column was deleted, or has a kind with another type of filter. */
export function suspendedFilters({ filters = [] }: SavedView, columns: readonly KnownColumn[]): readonly ViewFilter[] {
  return filters.filter((filter) => !isApplicable(filter, columns));
}

export function isApplicable({ field, kind }: ViewFilter, columns: readonly KnownColumn[]): boolean {
  const column = columns.find(({ name }) => name === field);
  if (column === undefined) return false;
  // Undeclared columns and formulas can hold values of any kind.
  if (column.type === undefined || column.spec?.kind === 'formula') return true;
  return kind === column.type.filter || (kind === 'numbers' && column.isNumeric);
}

export function viewFilters(filters: ReadonlyMap<string, ColumnFilter>): Arrangement['filters'] {
  if (filters.size === 0) return null;
  return [...filters]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([field, filter]): ViewFilter => {
      if (filter.kind === 'values') return { field, kind: 'values', values: [...filter.values].toSorted() };
      if (filter.kind === 'days') return { field, kind: 'days', from: filter.from, to: filter.to };
      return { field, kind: 'numbers', from: filter.from, to: filter.to };
    });
}

export function columnFilters(filters: Arrangement['filters']): ReadonlyMap<string, ColumnFilter> {
  return new Map(
    (filters ?? []).map(({ field, ...filter }) => [
      field,
      filter.kind === 'values' ? { kind: 'values', values: new Set(filter.values) } : filter,
    ]),
  );
}

export function sortingOf({ column, isDown }: Order): Sorting {
  if (column === MANUAL_ORDER.column) return { sort: null, rowOrder: 'manual' };
  return { sort: column === NAME_COLUMN && !isDown ? null : { field: column, descending: isDown }, rowOrder: null };
}

/** `sort` takes precedence, because a view that 0.10 has sorted still has its `rowOrder`. */
export function sortOrderOf({ sort, rowOrder }: Sorting): Order {
  if (sort !== null) return { column: sort.field, isDown: sort.descending };
  return rowOrder === 'manual' ? MANUAL_ORDER : BY_NAME;
}

/** A view whose sort column is gone is sorted by name. */
export function orderOfView({ sort, rowOrder }: SavedView, hasColumn: (field: string) => boolean): Order {
  if (sort !== undefined && !hasColumn(sort.field)) return BY_NAME;
  return sortOrderOf({ sort: sort ?? null, rowOrder: rowOrder ?? null });
}
