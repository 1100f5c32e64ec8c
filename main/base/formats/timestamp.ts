/** Times and days in ISO 8601. Parsing accepts a precision from months to fractions of a second. */

/** An email date without the weekday, such as `2 Mar 2026 16:40`. */
const MAIL = /^\d{1,2} [a-z]{3,9} \d{4}\b/i;
/** An unencoded `+` in a query string arrives as a space. */
const ISO = /^(\d{4}-\d\d(?:-\d\d)?)(?:[T ](\d\d:\d\d(?::\d\d(?:[.,]\d+)?)?) ?(?:(Z)|([+\- ])(\d\d)(?::?(\d\d))?)?)?$/i;

/** Returns Unix time in ms, or `NaN` for invalid input. Without a zone, the time is local, even for a plain date. */
export function parseTimestamp(text: string): number {
  // Other input that starts with a digit must be ISO 8601, because `Date.parse` guesses at "5" and "03/04/2026".
  if (!/^\d/.test(text) || MAIL.test(text)) return Date.parse(text);
  const [, date, time = '00:00', utc, sign, hours, minutes = '00'] = ISO.exec(text) ?? [];
  if (date === undefined) return NaN;
  const day = date.length > 'yyyy-mm'.length ? date : `${date}-01`;
  // 30 February would become 2 March.
  if (Number.isNaN(Date.parse(day)) || !new Date(day).toISOString().startsWith(day)) return NaN;
  const zone = utc !== undefined ? 'Z' : hours === undefined ? '' : `${sign === '-' ? '-' : '+'}${hours}:${minutes}`;
  return Date.parse(`${day}T${time.replace(',', '.')}${zone}`);
}

/** The day in this device's time zone. */
export function localDay(wallMs: number): string {
  return new Date(wallMs - new Date(wallMs).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
