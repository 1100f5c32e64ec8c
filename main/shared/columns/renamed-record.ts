/** Gives the choices in a record's text their current names, so that a merge does not take a rename for an edit. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { readRecord, withField } from '../fields/record.ts';
import { parseSource } from '../merge/json-source.ts';
import { withCurrentChoices } from './choices.ts';

/** Returns the same version if it holds no former name. The rest of its text stays as it is. */
export function withCurrentNames<Version extends { readonly value: string | null }>(
  version: Version,
  columns: readonly ColumnSpec[],
): Version {
  const renamed = columns.filter(({ formerChoices }) => formerChoices !== undefined);
  let { value } = version;
  if (value === null || renamed.length === 0) return version;
  const parsed = parseSource(value);
  const fields = 'root' in parsed ? readRecord(value, parsed.root) : undefined;
  for (const { name, written } of fields ?? []) {
    const column = renamed.find(({ field }) => field === name);
    if (column === undefined) continue;
    const stored: unknown = JSON.parse(written);
    const current = withCurrentChoices(column, stored);
    if (current !== stored) value = withField(value, name, JSON.stringify(current));
  }
  return value === version.value ? version : { ...version, value };
}
