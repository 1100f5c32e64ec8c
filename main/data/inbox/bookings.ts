/** Reads the rows of a calendar with a resource as bookings, and pairs those that overlap. */
import type { ColumnSpec, TableSchema } from '../../contract/index.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { type Booking, overlapsOf, resourcesOf, spanOf } from '../../shared/table/bookings.ts';
import { type TableColumn, undeclaredColumn } from '../../shared/table/columns.ts';
import { declaredColumn } from '../../shared/table/declared-columns.ts';
import { NAME_COLUMN, toTableRow } from '../../shared/table/rows.ts';

export type Cells = Readonly<Record<string, unknown>>;

export interface OpenBooking extends Booking {
  readonly start: string;
  readonly end?: string;
  /** Identifies what is booked, and when. */
  readonly slot: string;
  /** The texts in the row's person columns. */
  readonly named: readonly string[];
}

export class BookingCalendar {
  readonly bucket: string;
  readonly view: string;
  /** The field of the start, and that of the end if there is one. */
  readonly dates: readonly string[];
  readonly resource: TableColumn;
  readonly #personFields: readonly string[];

  constructor(init: Pick<BookingCalendar, 'bucket' | 'view' | 'dates' | 'resource'>, columns: readonly ColumnSpec[]) {
    ({ bucket: this.bucket, view: this.view, dates: this.dates, resource: this.resource } = init);
    this.#personFields = columns.flatMap(({ field, kind, deleted }) =>
      kind === 'person' && deleted !== true ? field : [],
    );
  }

  /** All fields that a booking depends on. */
  get fields(): readonly string[] {
    return [...this.dates, this.resource.name, ...this.#personFields];
  }

  /** Returns `undefined` if the row books nothing, or is over. */
  read(key: string, cells: Cells, today: string): OpenBooking | undefined {
    const [start, end] = this.dates.map((field) => cells[field]);
    const span = spanOf(start, end);
    if (span === undefined || span.lastDay < today || typeof start !== 'string') return undefined;
    const text = JSON.stringify({ [this.resource.name]: cells[this.resource.name] });
    const row = toTableRow({ key, text, context: '', siblings: 1 });
    const resources = row === undefined ? [] : resourcesOf(this.resource, row);
    if (row === undefined || resources.length === 0) return undefined;
    const named = this.#personFields.flatMap((field) => cells[field]).filter((name) => typeof name === 'string');
    const slot = JSON.stringify([span.startMs, span.endMs, resources]);
    return { ...span, row, start, ...(typeof end === 'string' && end !== '' && { end }), slot, named };
  }

  /** Pairs each booking that overlaps others with one of them, as the calendar does. */
  pair(bookings: ReadonlyMap<string, OpenBooking>): readonly (readonly [OpenBooking, OpenBooking])[] {
    return [...overlapsOf(bookings.values(), this.resource)].flatMap(([key, other]) => {
      const own = bookings.get(key);
      return own === undefined ? [] : [[own, other] as const];
    });
  }
}

/** Views of the same columns count once. The index has no results of formulas, so those book nothing. */
export function calendarsIn(
  bucket: string,
  { columns, views }: TableSchema,
  person: (name: string) => string,
): readonly BookingCalendar[] {
  const specOf = (field: string): ColumnSpec | undefined => columns.find((one) => one.field === field);
  const isUsable = (field: string | undefined): field is string =>
    field !== undefined && specOf(field)?.deleted !== true && specOf(field)?.kind !== 'formula';
  const calendars = new Map<string, BookingCalendar>();
  for (const { id: view, layout, by, until, resource: chosen } of views) {
    const name = chosen === NAME_COLUMN ? titleColumn(columns)?.field : chosen;
    if (layout !== 'calendar' || !isUsable(by) || !isUsable(name)) continue;
    if (specOf(until ?? NAME_COLUMN)?.kind === 'formula') continue;
    const dates = isUsable(until) && until !== by ? [by, until] : [by];
    const spec = specOf(name);
    const resource =
      spec === undefined
        ? undeclaredColumn({ name, isNumeric: false })
        : declaredColumn(spec, { person, result: () => undefined, title: () => undefined, shown: (one) => one });
    const id = JSON.stringify([dates, name]);
    if (!calendars.has(id)) calendars.set(id, new BookingCalendar({ bucket, view, dates, resource }, columns));
  }
  return [...calendars.values()];
}
