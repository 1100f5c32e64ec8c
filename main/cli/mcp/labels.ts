/** Has the member resolve the labels, typed values and titles in an assistant's write. */
import type { FieldChanges, FieldWarnings, KeyName } from '../../contract/index.ts';
import { resolvedRecord } from '../../shared/fields/resolved-record.ts';
import { hasCode } from '../../shared/reads.ts';
import { unlessOlder } from '../connection/titled-rows.ts';
import type { Member } from '../invocation.ts';

/** A request has at most 64 KiB, so longer values, such as a row's body, are not sent. */
const VALUE_CHARS_MAX = 2_048;

export async function resolveChanges(
  { api }: Member,
  name: KeyName,
  changes: FieldChanges,
): Promise<FieldChanges & FieldWarnings> {
  const fields = changes.fields.map(({ field, to }) => ({
    field,
    to: (to?.length ?? 0) > VALUE_CHARS_MAX ? null : to,
  }));
  try {
    const resolved = (await unlessOlder(api.resolveFields({ ...name, ...changes, fields }))) ?? changes;
    return {
      ...resolved,
      fields: resolved.fields.map(({ field, to }, at) => ({ field, to: to ?? changes.fields[at]?.to ?? null })),
    };
  } catch (error) {
    if (!hasCode(error, 'VALUE_TOO_LARGE')) throw error;
    const message = 'There are too many fields to compare with the columns. They are stored as given.';
    return { ...changes, warnings: [{ code: 'UNKNOWN_COLUMN', field: '', message }] };
  }
}

/** Like `resolveChanges`, for the whole text of a row. @throws SyntaxError if the text is no JSON. */
export async function resolveRow(
  member: Member,
  name: KeyName,
  text: string,
): Promise<{ readonly body: string } & FieldWarnings> {
  JSON.parse(text);
  let report: FieldWarnings = {};
  const body = await resolvedRecord(text, async (given) => {
    const { fields, warnings } = await resolveChanges(member, name, { fields: given });
    if (warnings !== undefined) report = { warnings };
    return fields;
  });
  return { body, ...report };
}
