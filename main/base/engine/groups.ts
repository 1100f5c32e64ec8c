/**
 * Bounds the memory of an operation on many keys. The operation runs one group of keys at a time on an engine from
 * `inBatches`, so that each step of a group is one batch.
 */

/** Larger batches are hardly cheaper per key, and a user's request waits for the batch before it. */
export const GROUP_KEYS = 128;
export const GROUP_BYTES = 16 * 1024 * 1024;
/** The group size for values of unknown size. A value has at most 1 MiB. */
export const UNSIZED_KEYS = 64;
/** The group size for histories, which hold several values each. */
export const HISTORY_KEYS = 32;

/** The weight of a key in `groupsOf` if its value or history has yet to be read. */
export const UNSIZED_BYTES = GROUP_BYTES / UNSIZED_KEYS;
export const HISTORY_BYTES = GROUP_BYTES / HISTORY_KEYS;

/** Splits items into groups, in order. An item above `GROUP_BYTES` forms its own group. */
export function* groupsOf<T>(items: Iterable<T>, bytesOf: (item: T) => number): Generator<readonly T[], void> {
  let group: T[] = [];
  let total = 0;
  for (const item of items) {
    const bytes = bytesOf(item);
    if (group.length === GROUP_KEYS || (group.length > 0 && total + bytes > GROUP_BYTES)) {
      yield group;
      group = [];
      total = 0;
    }
    group.push(item);
    total += bytes;
  }
  if (group.length > 0) yield group;
}
