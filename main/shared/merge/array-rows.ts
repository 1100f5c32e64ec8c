/**
 * Merges arrays of objects that all have an `id`. Rows are matched by id, and order is merged separately from content.
 *
 *   base [a b c]   S1 [a x b c]   S2 [a b c y]   →   a x b c y
 */
import { canonical, isArray, isObject, member, type Json, type JsonObject } from './json-value.ts';

export type RowId = string | number;

/** The rows by canonical id, in order; `undefined` unless the value is an array of objects with unique ids. */
export function rowsById(value: Json): Map<string, JsonObject> | undefined {
  if (!isArray(value)) return undefined;
  const rows = new Map<string, JsonObject>();
  for (const item of value) {
    const id = isObject(item) ? member(item, 'id') : undefined;
    if (!isObject(item) || (typeof id !== 'string' && typeof id !== 'number')) return undefined;
    const key = canonical(id);
    if (rows.has(key)) return undefined;
    rows.set(key, item);
  }
  return rows;
}

/** The text of a row that is a checklist item; `undefined` for any other row. */
export function itemText(row: JsonObject): string | undefined {
  const text = member(row, 'text');
  return typeof text === 'string' ? text : undefined;
}

/** Ids of new checklist items whose text an earlier version added under another id. */
export function addedTwice(
  base: ReadonlyMap<string, JsonObject>,
  versions: readonly ReadonlyMap<string, JsonObject>[],
): ReadonlySet<string> {
  const doubled = new Set<string>();
  const firstIds = new Map<string, string>();
  for (const rows of versions) {
    for (const [id, row] of rows) {
      const text = itemText(row)?.trim() ?? '';
      if (base.has(id) || text === '') continue;
      const first = firstIds.get(text) ?? id;
      firstIds.set(text, first);
      if (!rows.has(first)) doubled.add(id);
    }
  }
  return doubled;
}

/**
 * Classifies the row order of several versions. Returns `same` if one order is consistent with all of them, the indexes
 * of the reordering columns if they agree and no other version conflicts, or else `choose`.
 */
export function decideOrder(
  base: readonly string[] | undefined,
  lists: readonly (readonly string[] | undefined)[],
): 'same' | 'choose' | readonly number[] {
  const given = lists.flatMap((list, index) => (list === undefined ? [] : [{ list, index }]));
  const merged = mergeOrder(
    base ?? given[0]?.list ?? [],
    given.map(({ list }) => list),
  );
  if (given.every(({ list }) => agree(list, merged))) return 'same';
  if (base === undefined) return 'choose';
  const movers = given.filter(({ list }) => !agree(list, base));
  const [first] = movers;
  if (first === undefined || !movers.every(({ list }) => list.join('\n') === first.list.join('\n'))) return 'choose';
  const old = new Set(base);
  const added = (list: readonly string[]): string[] => list.filter((id) => !old.has(id));
  const others = given.filter((entry) => !movers.includes(entry));
  if (!others.every(({ list }) => agree(added(list), added(first.list)))) return 'choose';
  return movers.map(({ index }) => index);
}

/** True if the ids that both lists contain are in the same order. */
export function agree(a: readonly string[], b: readonly string[]): boolean {
  const inA = new Set(a);
  const inB = new Set(b);
  return a.filter((id) => inB.has(id)).join('\n') === b.filter((id) => inA.has(id)).join('\n');
}

/**
 * Extends `seed` with the other ids of `lists`. Each id is inserted after its predecessor in its own list, and after
 * any ids that earlier lists inserted at that position.
 */
export function mergeOrder(seed: readonly string[], lists: readonly (readonly string[])[]): string[] {
  const order = [...new Set(seed)];
  const seeded = new Set(order);
  const placed = new Set(order);
  for (const list of lists) {
    const own = new Set(list);
    let at = 0;
    for (const id of list) {
      if (placed.has(id)) {
        // Search from the last position first: starting at 0 each time takes seconds for thousands of rows.
        const next = order.indexOf(id, at);
        at = (next < 0 ? order.indexOf(id) : next) + 1;
        continue;
      }
      while (at < order.length && isForeign(order[at], seeded, own)) at += 1;
      order.splice(at, 0, id);
      placed.add(id);
      at += 1;
    }
  }
  return order;
}

function isForeign(id: string | undefined, seeded: ReadonlySet<string>, own: ReadonlySet<string>): boolean {
  return id !== undefined && !seeded.has(id) && !own.has(id);
}
