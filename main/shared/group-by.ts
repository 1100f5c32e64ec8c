/** Like `Map.groupBy`, which the Node of Electron 33 lacks. */
export function groupBy<T, Key>(
  items: readonly T[],
  keyOf: (item: T, at: number) => Key,
): ReadonlyMap<Key, readonly T[]> {
  const groups = new Map<Key, T[]>();
  for (const [at, item] of items.entries()) {
    const key = keyOf(item, at);
    const group = groups.get(key) ?? [];
    group.push(item);
    groups.set(key, group);
  }
  return groups;
}
