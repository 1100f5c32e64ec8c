/**
 * Keeps the focused row on the page after a teammate removes it. Otherwise the focus would be lost, and further typing
 * would trigger single-letter shortcuts.
 * @param before The rows that were displayed.
 * @param stays The key of the focused row.
 */
export function keepFocusedRow<Row extends { readonly key: string }>(
  before: readonly Row[],
  after: readonly Row[],
  stays: string | undefined,
): readonly Row[] {
  if (stays === undefined || after.some(({ key }) => key === stays)) return after;
  const at = before.findIndex(({ key }) => key === stays);
  const row = before[at];
  if (row === undefined) return after;
  const places = new Map(after.map(({ key }, place) => [key, place]));
  const above = before.slice(0, at).findLast(({ key }) => places.has(key));
  return after.toSpliced(above === undefined ? 0 : (places.get(above.key) ?? 0) + 1, 0, row);
}
