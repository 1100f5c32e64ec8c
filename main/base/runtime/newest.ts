/** Bounds a map that serves as a cache. */

/** Makes the entry the newest of the map, and drops the oldest one if the map then has more than `sizeMax`. */
export function setNewest<Key, Value>(map: Map<Key, Value>, key: Key, value: Value, sizeMax: number): void {
  map.delete(key);
  map.set(key, value);
  const [oldest] = map.keys();
  if (map.size > sizeMax && oldest !== undefined) map.delete(oldest);
}
