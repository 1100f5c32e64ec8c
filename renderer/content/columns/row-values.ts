/** Reads the fields of rows by key. */
import type { Api, RecordRow } from '../../../main/contract/index.ts';
import { versionTexts } from '../../../main/shared/table/versions.ts';

const ROWS_PER_CALL = 64;

/** Omits keys that hold no JSON. */
export async function fetchRecordRows(
  client: Pick<Api, 'rows'>,
  bucket: string,
  keys: readonly string[],
): Promise<readonly RecordRow[]> {
  const rows: RecordRow[] = [];
  for (const only of chunks(keys, ROWS_PER_CALL)) rows.push(...(await client.rows({ bucket, only })).rows);
  return rows;
}

type Values = Readonly<Record<string, unknown>>;

export interface RowValues {
  readonly values: Values;
  /** In a conflict: the fields of each version, or `null` for a deletion. */
  readonly versions?: readonly (Values | null)[];
}

export function rowValues(row: RecordRow | undefined): RowValues {
  const values = valuesIn(row?.text);
  if (row?.versions === undefined) return { values };
  const texts = versionTexts({ ...row, text: row.merged ?? row.text });
  return { values, versions: texts.map((text) => (text === null ? null : valuesIn(text))) };
}

export function valuesIn(text = '{}'): Values {
  try {
    const parsed: unknown = JSON.parse(text.trimStart());
    return typeof parsed === 'object' && !Array.isArray(parsed) ? { ...parsed } : {};
  } catch {
    return {};
  }
}

export function chunks<T>(items: readonly T[], size: number): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, at) => items.slice(at * size, (at + 1) * size));
}
