/** Compares the fields of a record's texts. */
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

/** The new values of the fields that differ. Empty unless both texts are records. */
export function changedFields(before: string, after: string): FieldValues {
  const old = before === after ? undefined : fieldValuesOf(before);
  const now = old && fieldValuesOf(after);
  if (old === undefined || now === undefined) return new Map();
  const names = [...new Set([...now.keys(), ...old.keys()])];
  return new Map(names.filter((name) => old.get(name) !== now.get(name)).map((name) => [name, now.get(name)]));
}
