/** The separators, names and short dates in which a reader expects numbers. */
import * as numfmt from 'numfmt';

type DatePart = 'day' | 'month' | 'year';

export class DisplayLocale {
  /** The name under which numfmt knows this locale. */
  readonly id: string;
  readonly decimalMark: string;
  /** Replaces a slash in a date format. */
  readonly dateSeparator: string;
  readonly #shortDate: readonly Intl.DateTimeFormatPart[];

  /** @param wanted A BCP 47 tag. An invalid one counts as `en-US`. */
  constructor(wanted: string) {
    const [tag] = /^[a-z]{2,3}(?:-[A-Z][a-z]{3}\b)?(?:-(?:[A-Z]{2}|\d{3})\b)?(?=-|$)/.exec(wanted) ?? ['en-US'];
    const tags = [tag, 'en-US'];
    // numfmt lacks some regions, and has the wrong decimal mark for them.
    const parts = new Intl.NumberFormat(tags, { numberingSystem: 'latn' }).formatToParts(1_000_000.5);
    const [decimal = '.', group = ','] = ['decimal', 'group'].map(
      (name) => parts.find(({ type }) => type === name)?.value,
    );
    const names = numfmt.getLocale(tag.replace(/-[A-Z][a-z]{3}/, ''));
    this.id = `window${tag.replaceAll('-', '').toLowerCase()}`;
    numfmt.addLocale({ ...names, decimal, group }, this.id);
    this.decimalMark = decimal;
    const options = { dateStyle: 'short', calendar: 'gregory', numberingSystem: 'latn', timeZone: 'UTC' } as const;
    this.#shortDate = new Intl.DateTimeFormat(tags, options).formatToParts(0);
    this.dateSeparator = /[./-]/.exec(this.#shortDate.map(({ value }) => value).join(''))?.[0] ?? '/';
  }

  /** The format code of a short date. `codes` replaces the locale's own widths. */
  shortDateCode(codes: Partial<Record<DatePart, string>> = {}): string {
    return this.#shortDate
      .map(({ type, value }) => {
        if (type === 'year') return codes.year ?? 'yyyy';
        return type === 'day' || type === 'month' ? (codes[type] ?? type.charAt(0).repeat(value.length)) : `"${value}"`;
      })
      .join('');
  }
}
