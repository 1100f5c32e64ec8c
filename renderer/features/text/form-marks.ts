/**
 * What others have typed in a form and have not saved, joined with what is typed here, item by item
 * and field by field. It is what the form holds once all have saved:
 *
 *     saved      mine       theirs       shown here
 *     Milk       Milk       Oat milk     Oat milk           they changed it alone
 *     Milk       Milk 2 l   Milk         Milk 2 l           so did I
 *     Milk       Milk 2 l   Oat milk     Milk 2 l, and theirs beside it
 *
 * It is drawn, and is no part of the text here: their saves bring it.
 */
import type { ChecklistItem } from '../forms/checklist.ts';
import { placeAt, type FormPlace } from '../forms/places.ts';
import type { RecordField } from '../../../main/shared/fields/record.ts';
import { shapeOf } from '../forms/shape.ts';

/** A text as another window has it. */
export interface OtherText {
  readonly member: string;
  readonly text: string;
  /** `null`: elsewhere. */
  readonly cursor: number | null;
}

export interface PlaceMark {
  /** Who stands there. */
  readonly here: readonly string[];
  /** Whose value is shown; absent: one's own. */
  readonly by?: string;
  /** What others made of a text that was changed here too. */
  readonly beside: readonly { readonly member: string; readonly text: string }[];
  /** Somebody has taken it away. */
  readonly isGone: boolean;
}

/** `undefined`: as it is here. */
export interface ItemMark extends PlaceMark {
  readonly text?: string;
  readonly done?: boolean;
}

export interface FieldMark extends PlaceMark {
  /** Also of a field that is not there here. */
  readonly field?: RecordField;
}

export interface AddedItem {
  readonly item: ChecklistItem;
  /** The item before it; `null`: it is the first. */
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
const NOTHING: PlaceMark = { here: [], beside: [], isGone: false };

/** @param saved The text that all changes are over. */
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
    if (place !== undefined) stand(place, member, { items, fields });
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
      if (isSameItem(mine, was)) marks.set(key, { ...mark, isGone: true });
      continue;
    }
    const text = joined(was.text, mark.text ?? mine.text, their.text);
    const done = joined(was.done, mark.done ?? mine.done, their.done);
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
    // A field that was taken away here stays away.
    if (was !== undefined && mine === undefined) continue;
    const mark: FieldMark = marks.get(name) ?? NOTHING;
    const change = joined(was?.written, (mark.field ?? mine)?.written, their?.written);
    if (change === undefined) continue;
    if (their === undefined) {
      if (change.is === 'theirs') marks.set(name, { ...mark, isGone: true });
    } else if (change.is === 'theirs') marks.set(name, { ...mark, field: their, by: member });
    else marks.set(name, { ...mark, beside: [...mark.beside, { member, text: wordsOf(their) }] });
  }
}

/** Behind the nearest item before it that is on the screen. */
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

function stand(
  place: FormPlace,
  member: string,
  { items, fields }: { readonly items: Map<string, ItemMark>; readonly fields: Map<string, FieldMark> },
): void {
  const [marks, name]: readonly [Map<string, PlaceMark>, string] =
    'item' in place ? [items, place.item] : [fields, place.field];
  const mark = marks.get(name) ?? NOTHING;
  if (!mark.here.includes(member)) marks.set(name, { ...mark, here: [...mark.here, member] });
}

/** `undefined`: theirs is no change, or the one that was made here. */
function joined<T>(was: T, mine: T, theirs: T): { readonly is: 'theirs' | 'both' } | undefined {
  if (theirs === was || theirs === mine) return undefined;
  return { is: mine === was ? 'theirs' : 'both' };
}

function isSameItem(one: ChecklistItem, other: ChecklistItem): boolean {
  return one.text === other.text && one.done === other.done;
}

/**
 * What others make of the words in a place where somebody writes here: also what would stand in it, as their words are not written over.
 * A phone, a second window and the desktop can be one member, of which the latest words count.
 */
export function besideOf(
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

/** A value as a field shows it. */
export function wordsOf({ kind, text, written }: RecordField): string {
  return kind === 'text' || kind === 'date' ? text : written;
}

/** `undefined`: the text has no form. */
function partsOf(text: string): Parts | undefined {
  const shape = shapeOf(text);
  if (shape.form === 'none') return undefined;
  const items = shape.form === 'checklist' ? shape.items : [];
  return {
    items: new Map(items.map((item) => [item.key, item])),
    fields: new Map(shape.fields.map((field) => [field.name, field])),
  };
}
