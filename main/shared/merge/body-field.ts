/** Names the field that holds a record's body: the Markdown text of its page, which merges as a note does. */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { bodyColumn } from '../columns/roles.ts';

/**
 * The name is reserved. With a common name such as `body`, each device would have to check its copy of every record, and
 * devices that are apart could choose different fields.
 */
export const BODY_FIELD = 'ringleaf_body';

/**
 * The field of the body column, or else the field that the first typing declares. A record can arrive before that column.
 * @param columns Includes deleted columns, whose values must stay hidden.
 */
export function bodyFieldOf(columns: readonly ColumnSpec[]): string {
  const declared = bodyColumn(columns);
  if (declared !== undefined) return declared.field;
  const taken = new Set(columns.map(({ field }) => field));
  let field = BODY_FIELD;
  for (let number = 2; taken.has(field); number += 1) field = `${BODY_FIELD}_${number}`;
  return field;
}
