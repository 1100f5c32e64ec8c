/** Sorts text by a locale, and numbers by value: `Shelf 2` before `Shelf 10`. */

/** Constructing a collator is slow, so the last one is reused. */
let last: { readonly locale: string; readonly collator: Intl.Collator } | undefined;

/** The locale by which tables and queries sort text. */
export function systemLocale(): string {
  return new Intl.Collator().resolvedOptions().locale;
}

/** @param locale A BCP 47 tag. */
export function naturalOrder(locale: string): (a: string, b: string) => number {
  if (last?.locale !== locale) last = { locale, collator: new Intl.Collator(locale, { numeric: true }) };
  const { compare } = last.collator;
  return (a, b) => compare(a, b) || (a < b ? -1 : Number(a > b));
}
