/**
 * A checklist in JSON: `{"items": [{"id": …, "text": "…", "done": false}]}`, or just that array.
 *
 * Each item has a unique id, so concurrent additions and edits of different items merge automatically (see
 * `main/shared/merge/array-rows.ts`). Edits preserve all other members, of an item or next to `items`.
 */
import {
  insertMember,
  insertPart,
  insertParts,
  movePart,
  removePart,
  removeParts,
  replace,
  writeRow,
} from '../../../main/shared/merge/json-edit.ts';
import {
  hasRepeatedNames,
  memberNamed,
  parseSource,
  type SourceArray,
  type SourceNode,
  type SourceObject,
} from '../../../main/shared/merge/json-source.ts';
import { fitsField } from '../../../main/shared/fields/text-field.ts';

export interface ChecklistItem {
  /** The item's id as JSON: `"a1"` or `7`. */
  readonly key: string;
  readonly text: string;
  readonly done: boolean;
  /** The names of the item's other members. */
  readonly more: readonly string[];
}

export interface NewItem {
  readonly id: string;
  readonly text: string;
  readonly done: boolean;
}

interface Row extends ChecklistItem {
  readonly node: SourceObject;
}

/** Returns `undefined` if the value is not a checklist. A bare array needs at least one item to count as one. */
export function readChecklist(root: SourceNode): readonly ChecklistItem[] | undefined {
  return isEmptyArray(root)
    ? undefined
    : rowsOf(root)?.rows.map(({ key, text, done, more }) => ({ key, text, done, more }));
}

export function isEmptyArray(root: SourceNode): boolean {
  return root.kind === 'array' && root.parts.length === 0;
}

/** The source nodes of the items. Empty if the value is not a checklist. */
export function itemNodes(root: SourceNode): readonly { readonly key: string; readonly node: SourceObject }[] {
  return rowsOf(root)?.rows ?? [];
}

export function setItemText(source: string, key: string, text: string): string {
  return editRow(source, key, ({ node }) => setMember(source, node, 'text', JSON.stringify(text)));
}

export function setItemDone(source: string, key: string, done: boolean): string {
  return editRow(source, key, ({ node }) => setMember(source, node, 'done', String(done)));
}

/**
 * Inserts items after the item `after`, or at the top if it is `null`. They are inserted in bulk, because a paste may
 * have thousands.
 */
export function insertItems(source: string, after: string | null, items: readonly NewItem[]): string {
  const list = listIn(source);
  const [first, ...others] = items;
  if (list === undefined || first === undefined) return source;
  const index = after === null ? 0 : list.rows.findIndex(({ key }) => key === after) + 1;
  const written = ({ id, text, done }: NewItem, like: SourceArray, from: string): string =>
    writeRow(from, like, { id, text, done });
  const withFirst = insertPart(source, list.array, index, written(first, list.array, source));
  const now = others.length === 0 ? undefined : listIn(withFirst);
  if (now === undefined) return withFirst;
  return insertParts(
    withFirst,
    now.array,
    index + 1,
    others.map((item) => written(item, now.array, withFirst)),
  );
}

export function appendItems(source: string, items: readonly NewItem[]): string {
  return insertItems(source, listIn(source)?.rows.at(-1)?.key ?? null, items);
}

export function removeItem(source: string, key: string): string {
  return editRow(source, key, (row, list) => removePart(source, list.array, list.rows.indexOf(row)));
}

export function removeDone(source: string): string {
  const list = listIn(source);
  const done = (list?.rows ?? []).flatMap((row, index) => (row.done ? [index] : []));
  return list === undefined || done.length === 0 ? source : removeParts(source, list.array, done);
}

/** Moves an item to a zero-based position, which is clamped to the list. */
export function moveItem(source: string, key: string, place: number): string {
  return editRow(source, key, (row, list) => {
    const to = Math.max(0, Math.min(list.rows.length - 1, place));
    return movePart(source, list.array, list.rows.indexOf(row), to);
  });
}

interface List {
  readonly array: SourceArray;
  readonly rows: readonly Row[];
}

function listIn(source: string): List | undefined {
  const parsed = parseSource(source);
  return 'root' in parsed ? rowsOf(parsed.root) : undefined;
}

function rowsOf(root: SourceNode): List | undefined {
  const array = root.kind === 'object' && !hasRepeatedNames(root) ? memberNamed(root, 'items')?.value : root;
  if (array?.kind !== 'array') return undefined;
  const rows = array.parts.map(rowOf).filter((row) => row !== undefined);
  const keys = new Set(rows.map(({ key }) => key));
  return rows.length === array.parts.length && keys.size === rows.length ? { array, rows } : undefined;
}

/** Reuses the objects of unchanged items, so that only changed rows render again. */
export function reuseUnchanged(
  before: readonly ChecklistItem[],
  after: readonly ChecklistItem[],
): readonly ChecklistItem[] {
  const known = new Map(before.map((item) => [item.key, item]));
  return after.map((item) => {
    const was = known.get(item.key);
    const isSame =
      was !== undefined &&
      was.text === item.text &&
      was.done === item.done &&
      was.more.join('\0') === item.more.join('\0');
    return isSame ? was : item;
  });
}

function rowOf(node: SourceNode): Row | undefined {
  if (node.kind !== 'object' || hasRepeatedNames(node)) return undefined;
  const id = memberNamed(node, 'id')?.value;
  const words = memberNamed(node, 'text')?.value;
  const done = memberNamed(node, 'done')?.value;
  if (id?.kind !== 'string' && id?.kind !== 'number') return undefined;
  if (words?.kind !== 'string' || !fitsField(words.text)) return undefined;
  if (done !== undefined && done.kind !== 'boolean') return undefined;
  const more = node.parts.map(({ name }) => name).filter((name) => !['id', 'text', 'done'].includes(name));
  return {
    node,
    key: JSON.stringify(id.kind === 'string' ? id.text : id.value),
    text: words.text,
    done: done?.flag ?? false,
    more,
  };
}

function editRow(source: string, key: string, edit: (row: Row, list: List) => string): string {
  const list = listIn(source);
  const row = list?.rows.find((one) => one.key === key);
  return list === undefined || row === undefined ? source : edit(row, list);
}

function setMember(source: string, object: SourceObject, name: string, written: string): string {
  const member = memberNamed(object, name);
  if (member === undefined) return insertMember(source, object, object.parts.length, name, written);
  return replace(source, member.value, written);
}
