/** Reads a JSON array from `localStorage`, without its invalid entries. A missing or damaged item is an empty list. */
export function readStoredList<T>(
  storage: Pick<Storage, 'getItem'>,
  name: string,
  isEntry: (entry: unknown) => entry is T,
): readonly T[] {
  try {
    const stored: unknown = JSON.parse(storage.getItem(name) ?? '[]');
    return Array.isArray(stored) ? stored.filter(isEntry) : [];
  } catch {
    return [];
  }
}
