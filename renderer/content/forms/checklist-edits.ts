/** Edits the JSON text of a checklist. */
import { insertMember, insertPart, insertParts, removePart, replace } from '../../../main/shared/merge/json-edit.ts';
import { movePart, removeParts, writeRow } from '../../../main/shared/merge/json-bulk-edit.ts';
import {
  memberNamed,
  parseSource,
  type SourceArray,
  type SourceObject,
} from '../../../main/shared/merge/json-source.ts';
import { type Row, type List, rowsOf } from './checklist.ts';

export interface NewItem {
  readonly id: string;
  readonly text: string;
  readonly done: boolean;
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

function listIn(source: string): List | undefined {
  const parsed = parseSource(source);
  return 'root' in parsed ? rowsOf(parsed.root) : undefined;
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
