/** Keyboard edits of a checklist. Each returns the new source and the new caret position. */
import type { ChecklistItem } from './checklist.ts';
import {
  appendItems,
  insertItems,
  moveItem,
  removeItem,
  setItemDone,
  setItemText,
  type NewItem,
} from './checklist-edits.ts';
import { t } from './messages.ts';

export interface Caret {
  readonly from: number;
  readonly to: number;
}

export interface Move {
  readonly source: string;
  /** The item to focus and the caret offset in it. A `null` key is the input for a new item. */
  readonly focus: { readonly key: string | null; readonly at: number };
  /** The announcement for screen readers. */
  readonly announcement: string;
}

/** Splits the item at the caret. At the very start of the text, it inserts an empty item above instead. */
export function enter(
  source: string,
  items: readonly ChecklistItem[],
  key: string,
  { from, to }: Caret,
  id: string,
): Move {
  const index = indexOf(items, key);
  const text = items[index]?.text ?? '';
  const focus = { key: JSON.stringify(id), at: 0 };
  if (from === 0 && to === 0 && text !== '') {
    const before = insertItems(source, items[index - 1]?.key ?? null, [{ id, text: '', done: false }]);
    return { source: before, focus, announcement: t('itemAddedAbove') };
  }
  const kept = from === text.length ? source : setItemText(source, key, text.slice(0, from));
  return {
    source: insertItems(kept, key, [{ id, text: text.slice(to), done: false }]),
    focus,
    announcement: t('itemAdded'),
  };
}

/**
 * Pastes several lines. The first joins the item at the caret, and the others become new items. With a `null` key, all
 * are appended.
 */
export function paste(
  source: string,
  items: readonly ChecklistItem[],
  key: string | null,
  caret: Caret,
  fresh: readonly NewItem[],
): Move {
  const said = t('itemsPasted', { count: String(fresh.length) });
  const last = fresh.at(-1);
  const focus = { key: JSON.stringify(last?.id ?? ''), at: last?.text.length ?? 0 };
  const item = items[indexOf(items, key)];
  if (item === undefined || key === null) return { source: appendItems(source, fresh), focus, announcement: said };
  const [first, ...others] = fresh;
  const [head, tail] = [item.text.slice(0, caret.from), item.text.slice(caret.to)];
  const begun = setItemText(source, key, head + (first?.text ?? ''));
  const ticked = item.text === '' && first?.done === true ? setItemDone(begun, key, true) : begun;
  const ended = others.map((one) => (one === last ? { ...one, text: one.text + tail } : one));
  return { source: insertItems(ticked, key, ended), focus, announcement: said };
}

/** Removes an item and focuses its neighbour among the visible items, `shown`. */
export function removeItemAndRefocus(
  source: string,
  shown: readonly ChecklistItem[],
  key: string,
  towards: 'before' | 'behind',
): Move {
  const index = indexOf(shown, key);
  const [before, behind] = [shown[index - 1], shown[index + 1]];
  const next = towards === 'before' ? (before ?? behind) : (behind ?? before);
  const at = next === before ? (next?.text.length ?? 0) : 0;
  return { source: removeItem(source, key), focus: { key: next?.key ?? null, at }, announcement: t('itemRemoved') };
}

/** Moves an item past its visible neighbour. Returns `undefined` at either end of the list. */
export function shift(
  source: string,
  items: readonly ChecklistItem[],
  shown: readonly ChecklistItem[],
  key: string,
  by: 1 | -1,
): string | undefined {
  const next = shown[indexOf(shown, key) + by];
  return next === undefined ? undefined : moveItem(source, key, indexOf(items, next.key));
}

export function positionText(items: readonly ChecklistItem[], key: string): string {
  return t('itemPosition', { position: String(indexOf(items, key) + 1), count: String(items.length) });
}

function indexOf(items: readonly ChecklistItem[], key: string | null): number {
  return items.findIndex((item) => item.key === key);
}
