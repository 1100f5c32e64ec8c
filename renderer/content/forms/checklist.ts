/**
 * A checklist in JSON: `{"items": [{"id": …, "text": "…", "done": false}]}`, or just that array.
 *
 * Each item has a unique id, so concurrent additions and edits of different items merge automatically (see
 * `main/shared/merge/array-rows.ts`). Edits preserve all other members, of an item or next to `items`.
 */
import {
  hasRepeatedNames,
  memberNamed,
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

export interface Row extends ChecklistItem {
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

export interface List {
  readonly array: SourceArray;
  readonly rows: readonly Row[];
}

export function rowsOf(root: SourceNode): List | undefined {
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
