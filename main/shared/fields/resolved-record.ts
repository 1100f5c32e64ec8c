import type { FieldPatch } from '../../contract/data/records.ts';
import { parseSource } from '../merge/json-source.ts';
import { readRecord, renameField, setField } from './record.ts';

/** Returns `undefined` if the text is no record. */
export function fieldsOfText(text: string): ReturnType<typeof readRecord> {
  const parsed = parseSource(text);
  return 'root' in parsed ? readRecord(text, parsed.root) : undefined;
}

/**
 * Replaces the names and values of a record's fields, and keeps the rest of its text. Other text is returned as it is.
 * @param resolve Returns the fields in the given order.
 */
export async function resolvedRecord(
  text: string,
  resolve: (fields: readonly FieldPatch[]) => Promise<readonly FieldPatch[]>,
): Promise<string> {
  const given = fieldsOfText(text);
  if (given === undefined) return text;
  const resolved = await resolve(given.map(({ name, written }) => ({ field: name, to: written })));
  return given.reduce((source, { name, written }, at) => {
    const [field, to] = [resolved[at]?.field ?? name, resolved[at]?.to ?? written];
    const changed = to === written ? source : setField(source, name, to);
    return field === name ? changed : renameField(changed, name, field);
  }, text);
}
