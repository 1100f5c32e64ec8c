/** Names in the reader's order: by their language, and numbers by their value, `Shelf 2` before `Shelf 10`. */

/** Made at the first use: it takes longer than to draw a list. */
let collator: Intl.Collator | undefined;

export function compareNames(a: string, b: string): number {
  collator ??= new Intl.Collator(undefined, { numeric: true });
  return collator.compare(a, b) || (a < b ? -1 : Number(a > b));
}
