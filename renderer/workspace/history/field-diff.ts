/** Lists the fields in which two JSON values differ. Array items that have ids are matched by id. */
import { itemText, rowsById } from '../../../main/shared/merge/array-rows.ts';
import {
  canonical,
  isArray,
  isObject,
  member,
  type Json,
  type JsonObject,
} from '../../../main/shared/merge/json-value.ts';

export interface FieldChange {
  /** For example `parts › Lamp › count`. Empty for the root value. */
  readonly path: string;
  /** `undefined` if the field did not exist. */
  readonly before: Json | undefined;
  readonly after: Json | undefined;
  /** Present for a change in a checklist's items. */
  readonly item?: ItemPlace;
}

/** Without a `member`, the whole item was added or removed. `order` stands for the order of all items. */
export type ItemPlace = { readonly text: string; readonly member?: string } | 'order';

export interface FieldDiff {
  readonly fields: readonly FieldChange[];
  /** The number of changes omitted beyond `FIELDS_MAX`. */
  readonly cut: number;
}

export const FIELDS_MAX = 500;

export function fieldDiff(before: Json, after: Json): FieldDiff {
  const all: FieldChange[] = [];
  walk([], before, after, all);
  return { fields: all.slice(0, FIELDS_MAX), cut: Math.max(0, all.length - FIELDS_MAX) };
}

function walk(path: readonly string[], before: Json | undefined, after: Json | undefined, found: FieldChange[]): void {
  if (before !== undefined && after !== undefined && canonical(before) === canonical(after)) return;
  const isList = path.length === 0 || (path.length === 1 && path[0] === 'items');
  const [oldItems, items] = isList ? [checklistItems(before), checklistItems(after)] : [];
  if (oldItems !== undefined && items !== undefined) return walkItems(path, oldItems, items, found);
  const names = namesIn(before, after);
  if (names === undefined) {
    found.push({ path: path.join(' › '), before, after });
    return;
  }
  for (const { name, old, now } of names) walk([...path, name], old, now, found);
}

type Items = ReadonlyMap<string, JsonObject>;

function checklistItems(value: Json | undefined): Items | undefined {
  const rows = value === undefined ? undefined : rowsById(value);
  const isItem = (row: JsonObject): boolean => itemText(row) !== undefined && typeof member(row, 'done') === 'boolean';
  return rows !== undefined && [...rows.values()].every(isItem) ? rows : undefined;
}

/** Paths hold ids, because an item's text changes and need not be unique. */
function walkItems(path: readonly string[], before: Items, after: Items, found: FieldChange[]): void {
  for (const id of new Set([...before.keys(), ...after.keys()])) {
    const [old, now] = [before.get(id), after.get(id)];
    const text = itemText(now ?? old ?? {}) ?? '';
    const place = [...path, `#${id}`].join(' › ');
    if (old === undefined || now === undefined) found.push({ path: place, before: old, after: now, item: { text } });
    for (const { name, old: was, now: is } of namesIn(old, now) ?? [])
      if (was === undefined || is === undefined || canonical(was) !== canonical(is))
        found.push({ path: `${place} › ${name}`, before: was, after: is, item: { text, member: name } });
  }
  const [oldIds, ids] = [[...before.keys()], [...after.keys()]];
  if (isReordered(oldIds, ids)) found.push({ path: path.join(' › '), before: oldIds, after: ids, item: 'order' });
}

interface Pair {
  readonly name: string;
  readonly old: Json | undefined;
  readonly now: Json | undefined;
}

/** Pairs up the children of both values. Returns `undefined` if the values can only be compared whole. */
function namesIn(before: Json | undefined, after: Json | undefined): readonly Pair[] | undefined {
  if (isObject(before) && isObject(after)) {
    const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
    return [...keys].map((name) => ({ name, old: member(before, name), now: member(after, name) }));
  }
  if (before === undefined || after === undefined || !isArray(before) || !isArray(after)) return undefined;
  const [old, now] = [rowsById(before), rowsById(after)];
  if (old !== undefined && now !== undefined && !isReordered([...old.keys()], [...now.keys()])) {
    return [...new Set([...old.keys(), ...now.keys()])].map((id) => ({
      name: titleIn(now.get(id) ?? old.get(id)) ?? `#${id}`,
      old: old.get(id),
      now: now.get(id),
    }));
  }
  return itemsIn(before, after);
}

/**
 * Pairs items by position after skipping the common prefix and suffix. Returns `undefined` if the pairing is ambiguous.
 */
function itemsIn(before: readonly Json[], after: readonly Json[]): readonly Pair[] | undefined {
  const [old, now] = [before.map(canonical), after.map(canonical)];
  const shorter = Math.min(old.length, now.length);
  let start = 0;
  while (start < shorter && old[start] === now[start]) start += 1;
  let end = 0;
  while (end < shorter - start && old.at(-1 - end) === now.at(-1 - end)) end += 1;
  const [gone, come] = [before.slice(start, before.length - end), after.slice(start, after.length - end)];
  if (gone.length !== come.length && gone.length > 0 && come.length > 0) return undefined;
  const most = Math.max(gone.length, come.length);
  return Array.from({ length: most }, (_, at) => ({
    name: titleIn(come[at] ?? gone[at]) ?? `${start + at + 1}`,
    old: gone[at],
    now: come[at],
  }));
}

const TITLES = ['name', 'title', 'text', 'label'] as const;
const TITLE_CHARS_MAX = 60;

/** The display name of an array item, if it has one. */
function titleIn(item: Json | undefined): string | undefined {
  if (!isObject(item)) return undefined;
  return TITLES.map((name) => member(item, name)).find(
    (title): title is string => typeof title === 'string' && title.trim() !== '' && title.length <= TITLE_CHARS_MAX,
  );
}

function isReordered(before: readonly string[], after: readonly string[]): boolean {
  const [old, now] = [new Set(before), new Set(after)];
  const common = before.filter((id) => now.has(id));
  return after.filter((id) => old.has(id)).some((id, index) => id !== common[index]);
}
