/**
 * Combines other people's unsaved edits of a form with the local ones, item by item and field by field. The result
 * previews the form after everyone has saved:
 *
 *     saved   mine       theirs     shown here
 *     Milk    Milk       Oat milk   Oat milk
 *     Milk    Milk 2 l   Milk       Milk 2 l
 *     Milk    Milk 2 l   Oat milk   Milk 2 l, with theirs beside it
 *
 * Marks are only drawn. The remote edits enter the text when they are saved.
 */
import type { ChecklistItem } from '../forms/checklist.ts';
import { placeAt, type FormPlace } from '../forms/places.ts';
import { fieldPlainText, type RecordField } from '../../../main/shared/fields/record.ts';
import { shapeOf } from '../forms/shape.ts';

/** The text in another window. */
export interface OtherText {
  readonly member: string;
  readonly text: string;
  /** `null` if the cursor is outside the text. */
  readonly cursor: number | null;
}

export interface PlaceMark {
  /** The members whose cursor is in this item or field. */
  readonly here: readonly string[];
  /** The member whose value is shown; absent for the local value. */
  readonly by?: string;
  /** Other members' values for a text that was also changed locally. */
  readonly beside: readonly { readonly member: string; readonly text: string }[];
  /** Whether someone else has removed the item or field. */
  readonly isRemoved: boolean;
}

/** An absent property means that the local value is shown. */
export interface ItemMark extends PlaceMark {
  readonly text?: string;
  readonly done?: boolean;
}

export interface FieldMark extends PlaceMark {
  /** The remote value. The field may not exist locally. */
  readonly field?: RecordField;
}

export interface AddedItem {
  readonly item: ChecklistItem;
  /** The key of the preceding item, or `null` for the first item. */
  readonly after: string | null;
}

export interface FormMarks {
  readonly items: ReadonlyMap<string, ItemMark>;
  readonly fields: ReadonlyMap<string, FieldMark>;
  readonly added: readonly AddedItem[];
}

interface Parts {
  readonly items: ReadonlyMap<string, ChecklistItem>;
  readonly fields: ReadonlyMap<string, RecordField>;
}

export const NO_MARKS: FormMarks = { items: new Map(), fields: new Map(), added: [] };
const NOTHING: PlaceMark = { here: [], beside: [], isRemoved: false };

/** @param saved The common base of all edits. */
export function formMarks(saved: string, mine: string, others: readonly OtherText[]): FormMarks {
  if (others.length === 0) return NO_MARKS;
  const before = partsOf(saved);
  const own = mine === saved ? before : partsOf(mine);
  if (before === undefined || own === undefined) return NO_MARKS;
  const items = new Map<string, ItemMark>();
  const fields = new Map<string, FieldMark>();
  const added: AddedItem[] = [];
  for (const { member, text, cursor } of others) {
    const theirs: Parts | undefined = text === saved ? before : partsOf(text);
    if (theirs === undefined) continue;
    if (theirs !== before) {
      markItems({ before, own, theirs, member }, items);
      markFields({ before, own, theirs, member }, fields);
      added.push(...addedItems({ before, own, theirs }, added));
    }
    const place = cursor === null ? undefined : placeAt(text, cursor);
    if (place !== undefined) markCursor(place, member, { items, fields });
  }
  return { items, fields, added };
}

interface Sides {
  readonly before: Parts;
  readonly own: Parts;
  readonly theirs: Parts;
}

function markItems(
  { before, own, theirs, member }: Sides & { readonly member: string },
  marks: Map<string, ItemMark>,
): void {
  for (const [key, was] of before.items) {
    const [mine, their] = [own.items.get(key), theirs.items.get(key)];
    if (mine === undefined || their === was) continue;
    const mark: ItemMark = marks.get(key) ?? NOTHING;
    if (their === undefined) {
      if (isSameItem(mine, was)) marks.set(key, { ...mark, isRemoved: true });
      continue;
    }
    const text = compare(was.text, mark.text ?? mine.text, their.text);
    const done = compare(was.done, mark.done ?? mine.done, their.done);
    if (text === undefined && done === undefined) continue;
    marks.set(key, {
      ...mark,
      ...(text?.is === 'theirs' && { text: their.text, by: member }),
      ...(done?.is === 'theirs' && { done: their.done }),
      ...(text?.is === 'both' && { beside: [...mark.beside, { member, text: their.text }] }),
    });
  }
}

function markFields(
  { before, own, theirs, member }: Sides & { readonly member: string },
  marks: Map<string, FieldMark>,
): void {
  for (const name of new Set([...before.fields.keys(), ...theirs.fields.keys()])) {
    const [was, mine, their] = [before.fields.get(name), own.fields.get(name), theirs.fields.get(name)];
    // A field that was removed locally stays removed.
    if (was !== undefined && mine === undefined) continue;
    const mark: FieldMark = marks.get(name) ?? NOTHING;
    const change = compare(was?.written, (mark.field ?? mine)?.written, their?.written);
    if (change === undefined) continue;
    if (their === undefined) {
      if (change.is === 'theirs') marks.set(name, { ...mark, isRemoved: true });
    } else if (change.is === 'theirs') marks.set(name, { ...mark, field: their, by: member });
    else marks.set(name, { ...mark, beside: [...mark.beside, { member, text: fieldPlainText(their) }] });
  }
}

/** Places each new item after the nearest preceding item that exists locally. */
function addedItems({ before, own, theirs }: Sides, known: readonly AddedItem[]): readonly AddedItem[] {
  const seen = new Set([...own.items.keys(), ...known.map(({ item }) => item.key)]);
  let after: string | null = null;
  const added: AddedItem[] = [];
  for (const [key, item] of theirs.items) {
    if (!seen.has(key) && !before.items.has(key)) added.push({ item, after });
    else if (own.items.has(key)) after = key;
  }
  return added;
}

function markCursor(
  place: FormPlace,
  member: string,
  { items, fields }: { readonly items: Map<string, ItemMark>; readonly fields: Map<string, FieldMark> },
): void {
  const [marks, name]: readonly [Map<string, PlaceMark>, string] =
    'item' in place ? [items, place.item] : [fields, place.field];
  const mark = marks.get(name) ?? NOTHING;
  if (!mark.here.includes(member)) marks.set(name, { ...mark, here: [...mark.here, member] });
}

/** Returns `undefined` if the remote value is unchanged or equals the local value. */
function compare<T>(was: T, mine: T, theirs: T): { readonly is: 'theirs' | 'both' } | undefined {
  if (theirs === was || theirs === mine) return undefined;
  return { is: mine === was ? 'theirs' : 'both' };
}

function isSameItem(one: ChecklistItem, other: ChecklistItem): boolean {
  return one.text === other.text && one.done === other.done;
}

/**
 * The remote values to show beside an input. While the user types in it, they include the value that would otherwise be
 * drawn inside. A member with several windows is listed once, with the latest value.
 */
export function remoteValuesOf(
  mark: PlaceMark | undefined,
  shown: string | undefined,
  isWriting: boolean,
): PlaceMark['beside'] {
  if (mark === undefined) return [];
  const isBeside = isWriting && shown !== undefined && mark.by !== undefined;
  const words = new Map(isBeside ? [[mark.by, shown]] : []);
  for (const { member, text } of mark.beside) words.set(member, text);
  return [...words].map(([member, text]) => ({ member, text }));
}

/** Returns `undefined` if the text has no form. */
function partsOf(text: string): Parts | undefined {
  const shape = shapeOf(text);
  if (shape.form === 'none') return undefined;
  const items = shape.form === 'checklist' ? shape.items : [];
  return {
    items: new Map(items.map((item) => [item.key, item])),
    fields: new Map(shape.fields.map((field) => [field.name, field])),
  };
}
