import { ApiError } from '../../contract/api-error.ts';
import type { TableSchema } from '../../contract/index.ts';
import { columnsNamed } from '../../shared/meaning/columns.ts';

/**
 * Returns the field of the column with this field or label, or else `name`.
 * @throws ApiError `BAD_REQUEST` if the name can mean several columns.
 */
export function fieldMeant(name: string, { columns }: TableSchema): string {
  const fields = columnsNamed(name, columns).map(({ field }) => field);
  if (fields.length > 1) throw new ApiError('BAD_REQUEST', `"${name}" can mean the field "${fields.join('" or "')}".`);
  return fields[0] ?? name;
}
