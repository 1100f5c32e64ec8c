/** The outcomes among which a user chooses when a row is in conflict. */
import type { RecordRow } from '../../contract/index.ts';
import { withField } from '../fields/record.ts';
import { fieldsOfText } from '../fields/resolved-record.ts';

/**
 * The JSON of each sibling, or `null` for a deletion. If only some fields are disputed, all have the other fields of
 * `text`, which holds their merged values.
 */
export function versionTexts(row: {
  readonly text?: string | undefined;
  readonly disputed?: readonly string[] | undefined;
  readonly versions?: RecordRow['versions'] | undefined;
}): readonly (string | null)[] {
  const { text = '{}', disputed, versions = [text] } = row;
  if (disputed === undefined) return versions;
  return versions.map((version) => {
    if (version === null) return null;
    const own = new Map(fieldsOfText(version)?.map(({ name, written }) => [name, written]));
    return disputed.reduce((source, field) => withField(source, field, own.get(field)), text);
  });
}
