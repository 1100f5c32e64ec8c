/** A cell of a spreadsheet file, in any format. */

/** A date without a time zone, in ISO 8601: `2026-03-02` or `2026-03-02T14:30`. */
export class CalendarDate {
  readonly iso: string;

  constructor(iso: string) {
    this.iso = iso;
  }
}

/** `null` is an empty cell. */
export type Cell = string | number | boolean | CalendarDate | null;

export const isEmpty = (cell: Cell | undefined): boolean =>
  cell === undefined || cell === null || (typeof cell === 'string' && cell.trim() === '');

export function cellToText(cell: Cell | undefined): string {
  if (cell === undefined || cell === null) return '';
  return cell instanceof CalendarDate ? cell.iso : String(cell);
}
