/** The versions of a checklist item in a merge, and the item that the user types instead. */
import { itemText } from '../../../../main/shared/merge/array-rows.ts';
import { isSameValue } from '../../../../main/shared/merge/change-places.ts';
import type { Cell, Decision } from '../../../../main/shared/merge/decision.ts';
import {
  isObject,
  jsonObjectFromEntries,
  member,
  parseLossless,
  type JsonObject,
} from '../../../../main/shared/merge/json-value.ts';
import { fromField } from '../../../../main/shared/fields/text-field.ts';

export interface ChecklistDecision extends Decision {
  /** The cells are whole items, or something that makes the value a checklist and therefore cannot be typed. */
  readonly checklist?: 'item' | 'structure';
  /** For an item with `sides`, the names of the members in which they differ. */
  readonly disputedMembers?: readonly string[];
  /** For an order, the names of the items by canonical id. */
  readonly itemNames?: ReadonlyMap<string, string>;
}

interface TypedItem {
  readonly text: string;
  readonly done?: boolean | undefined;
}

export function isItemDecision({ checklist }: ChecklistDecision): boolean {
  return checklist === 'item';
}

export function itemIn(cell: Cell | undefined): JsonObject | undefined {
  return cell?.is === 'value' && isObject(cell.value) ? cell.value : undefined;
}

export function isDone(item: JsonObject | undefined): boolean {
  return item?.['done'] === true;
}

/** The names of the members in which the original and the versions differ. */
export function differingMembers({ base, cells }: Decision): readonly string[] {
  const items = [base, ...cells].map(itemIn).filter(isObject);
  const [first = {}] = items;
  return namesIn(items).filter((name) => items.some((item) => !isSameValue(member(item, name), member(first, name))));
}

/** The item with a typed text. Each other member has the value of the first version that changed it. */
export function typedItem({ base, cells }: Decision, { text, done }: TypedItem): JsonObject {
  const before = itemIn(base) ?? {};
  const versions = cells.map(itemIn).filter(isObject);
  const item = jsonObjectFromEntries(
    namesIn([before, ...versions]).flatMap((name) => {
      const source = versions.find((one) => !isSameValue(member(one, name), member(before, name))) ?? before;
      const value = member(source, name);
      return value === undefined ? [] : [[name, value] as const];
    }),
  );
  return {
    ...item,
    text: fromField(text.replaceAll(/\r\n?/g, '\n'), itemText(item) ?? ''),
    ...(done !== undefined && done !== isDone(item) && { done }),
  };
}

/** Reads an item from a draft of release 0.7, where people typed it as JSON. */
export function upgradeTypedItem(decision: Decision, source: string): TypedItem {
  const value = parseLossless(source);
  if (isObject(value)) return { text: itemText(value) ?? source, done: isDone(value) };
  const text = typeof value === 'string' ? value : source;
  return { text, done: isDone(typedItem(decision, { text })) };
}

function namesIn(items: readonly JsonObject[]): readonly string[] {
  return [...new Set(items.flatMap((item) => Object.keys(item)))];
}
