/** A folder's view settings on this device: list or table, the open view, sort order, column order and widths. */
import type { Order } from '../../main/shared/table/rows.ts';

export interface ViewSettings {
  readonly view?: 'list' | 'table';
  /** Widths in pixels, by column name. */
  readonly widths?: Readonly<Record<string, number>>;
  /** The names of the columns, from left to right. */
  readonly places?: readonly string[];
  readonly order?: Order;
  /** The id of the open saved view. */
  readonly openView?: string | null;
}

export type ViewStorage = Pick<Storage, 'getItem' | 'setItem'>;

const nameOf = (team: string, folder: string): string => `ringleaf.folder:${JSON.stringify([team, folder])}`;

export function readViewSettings(storage: ViewStorage, team: string, folder: string): ViewSettings {
  try {
    const kept: unknown = JSON.parse(storage.getItem(nameOf(team, folder)) ?? '{}');
    if (!isObject(kept)) return {};
    const { view, widths, places, order, openView } = kept;
    return {
      ...(isView(view) && { view }),
      widths: widthsIn(widths),
      ...(isNames(places) && { places }),
      ...(isOrder(order) && { order }),
      ...(typeof openView === 'string' && { openView }),
    };
  } catch {
    return {};
  }
}

export function saveViewSettings(storage: ViewStorage, team: string, folder: string, change: ViewSettings): void {
  try {
    storage.setItem(nameOf(team, folder), JSON.stringify({ ...readViewSettings(storage, team, folder), ...change }));
  } catch {
    // If the storage is full, only a preference is lost.
  }
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function isView(value: unknown): value is 'list' | 'table' {
  return value === 'list' || value === 'table';
}

function isNames(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((name) => typeof name === 'string');
}

function isOrder(value: unknown): value is Order {
  return isObject(value) && typeof value['column'] === 'string' && typeof value['isDown'] === 'boolean';
}

function widthsIn(value: unknown): Readonly<Record<string, number>> {
  if (!isObject(value)) return {};
  return Object.fromEntries(
    Object.entries(value).filter((entry): entry is [string, number] => typeof entry[1] === 'number'),
  );
}
