/** Compares the fields of a record's texts. */
import type { FieldPatch } from '../../../../main/contract/index.ts';
import { readRecord } from '../../../../main/shared/fields/record.ts';
import { parseSource } from '../../../../main/shared/merge/json-source.ts';

/** JSON by field name. `undefined` stands for an absent field. */
export type FieldValues = ReadonlyMap<string, string | undefined>;

/** @returns `undefined` if the text is not a record. */
export function fieldValuesOf(text: string): FieldValues | undefined {
  const parsed = parseSource(text);
  const fields = 'root' in parsed ? readRecord(text, parsed.root) : undefined;
  return fields && new Map(fields.map(({ name, written }) => [name, written]));
}

/** The changes from `before` to `after`, each on the condition that its field still has the old value. */
export function fieldPatches(before: string, after: string): readonly FieldPatch[] {
  const old = fieldValuesOf(before);
  return [...changedFields(before, after)].map(([field, to]) => ({
    field,
    to: to ?? null,
    ifOneOf: [old?.get(field) ?? null],
  }));
}

/** Whether `after` is a record that leaves the disputed fields of `before` as they are. */
export function keepsDisputed(before: string, after: string, disputed: readonly string[]): boolean {
  const changed = changedFields(before, after);
  return fieldValuesOf(after) !== undefined && !disputed.some((field) => changed.has(field));
}

/** The new values of the fields that differ. Empty unless both texts are records. */
export function changedFields(before: string, after: string): FieldValues {
  const old = before === after ? undefined : fieldValuesOf(before);
  const now = old && fieldValuesOf(after);
  if (old === undefined || now === undefined) return new Map();
  const names = [...new Set([...now.keys(), ...old.keys()])];
  return new Map(names.filter((name) => old.get(name) !== now.get(name)).map((name) => [name, now.get(name)]));
}
