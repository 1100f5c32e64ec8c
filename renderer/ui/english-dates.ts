/**
 * Dates in the sentences of the window. Their words are English, as all others are, or one would read "last
 * seen on Montag". The clock, and for whoever reads English also the order, are those of the reader.
 */
export interface DateWriting {
  readonly locale: string;
  readonly hourCycle: Intl.DateTimeFormatOptions['hourCycle'];
}

/** @param language BCP 47, of the reader. */
export function dateWriting(language: string): DateWriting {
  const { hourCycle } = new Intl.DateTimeFormat(language, { hour: 'numeric' }).resolvedOptions();
  return { locale: /^en\b/i.test(language) ? language : 'en-GB', hourCycle };
}

/** Of dates in numbers: 12/21, not 21/12. @param language BCP 47; without it, that of the reader. */
export function isMonthFirst(language?: string): boolean {
  const parts = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'numeric' }).formatToParts();
  return parts.findIndex(({ type }) => type === 'month') < parts.findIndex(({ type }) => type === 'day');
}

/** Found at the first use: it takes as long as all rows of a list. */
let reader: DateWriting | undefined;

export function dateFormat(
  options: Intl.DateTimeFormatOptions,
  { locale, hourCycle }: DateWriting = (reader ??= dateWriting(new Intl.DateTimeFormat().resolvedOptions().locale)),
): Intl.DateTimeFormat {
  return new Intl.DateTimeFormat(locale, { ...options, hourCycle });
}
