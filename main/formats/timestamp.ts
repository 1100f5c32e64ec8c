/** A time as a person or a program writes it: ISO 8601, to the day, minute or fraction of a second. */

/** As in mail, where the day of the week may be left out: `2 Mar 2026 16:40`. */
const MAIL = /^\d{1,2} [a-z]{3,9} \d{4}\b/i;
/** In a query, an unencoded `+` arrives as a blank. */
const ISO = /^(\d{4}-\d\d(?:-\d\d)?)(?:[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?) ?(?:(Z)|([+\- ])(\d\d)(?::?(\d\d))?)?)?$/i;

/** In ms. Without a zone it is this device's own time, also for a day alone. `NaN`: it is none, or there is no such day. */
export function toMoment(text: string): number {
  // What else begins with a digit has to be ISO: the clock would guess at "5" or "03/04/2026".
  if (!/^\d/.test(text) || MAIL.test(text)) return Date.parse(text);
  const [, date, time = '00:00', utc, sign, hours, minutes = '00'] = ISO.exec(text) ?? [];
  if (date === undefined) return NaN;
  const day = date.length > 'yyyy-mm'.length ? date : `${date}-01`;
  // 30 February would become 2 March.
  if (Number.isNaN(Date.parse(day)) || !new Date(day).toISOString().startsWith(day)) return NaN;
  const zone = utc !== undefined ? 'Z' : hours === undefined ? '' : `${sign === '-' ? '-' : '+'}${hours}:${minutes}`;
  return Date.parse(`${day}T${time.replace(',', '.')}${zone}`);
}
