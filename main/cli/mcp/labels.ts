/** Has the member resolve the labels, typed values and titles in an assistant's write. */
import type { FieldChanges, FieldPatch, FieldWarnings, KeyName } from '../../contract/index.ts';
import { fieldsOfText, resolvedRecord } from '../../shared/fields/resolved-record.ts';
import type { Member } from '../invocation.ts';

/** Longer values, such as a row's body, are no labels or titles, and are not sent. */
const VALUE_CHARS_MAX = 2_048;

/** A removal keeps its name: removing a stray field from a row that lacks it must not empty the column. */
export async function resolveChanges(
  { api }: Member,
  name: KeyName,
  changes: FieldChanges,
): Promise<FieldChanges & FieldWarnings> {
  const fields = changes.fields.map(({ field, to }) => ({
    field,
    to: (to?.length ?? 0) > VALUE_CHARS_MAX ? null : to,
  }));
  const resolved = await api.resolveFields({ ...name, ...changes, fields });
  const warnings = [...(resolved.warnings ?? [])];
  const meant = changes.fields.map((given, at): FieldPatch => {
    const { field, to } = resolved.fields[at] ?? given;
    if (given.to !== null) return { field, to: to ?? given.to };
    const message = `"${given.field}" is no field of this row. To empty the column, unset "${field}".`;
    if (field !== given.field) warnings.push({ code: 'LABEL', field: given.field, message });
    return given;
  });
  return { ...resolved, fields: meant, ...(warnings.length > 0 && { warnings }) };
}

/**
 * Like `resolveChanges`, for the whole text of a row.
 * @param before The text that is replaced. Its unchanged cells stay, so that an old "tomorrow" does not become a date.
 * @throws SyntaxError if the text is no JSON.
 */
export async function resolveRow(
  member: Member,
  name: KeyName,
  text: string,
  before = '',
): Promise<{ readonly body: string } & FieldWarnings> {
  JSON.parse(text);
  const stored = new Map(fieldsOfText(before)?.map((cell) => [cell.name, cell.written]));
  let report: FieldWarnings = {};
  const body = await resolvedRecord(text, async (given) => {
    const { fields, warnings } = await resolveChanges(member, name, { fields: given });
    if (warnings !== undefined) report = { warnings };
    return given.map((cell, at) => (stored.get(cell.field) === cell.to ? cell : (fields[at] ?? cell)));
  });
  return { body, ...report };
}
