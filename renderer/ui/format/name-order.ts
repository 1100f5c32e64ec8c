/** Sorts names by the system's locale, and numbers by value: `Shelf 2` before `Shelf 10`. */

/** Created on first use, because constructing a collator takes longer than rendering a list. */
let collator: Intl.Collator | undefined;

export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator(undefined, { numeric: true });
  return collator.compare(a, b) || (a < b ? -1 : Number(a > b));
}
