/**
 * A row that others remove while somebody is in it stays on the page until it is left. Without it
 * the focus would be nowhere, where letters are commands.
 */

/**
 * @param before The rows as they were on the page.
 * @param stays The key of the row that somebody is in.
 */
export function withStaying<Row extends { readonly key: string }>(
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
