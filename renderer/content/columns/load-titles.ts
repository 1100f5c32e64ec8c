/** Reads the titles of all rows of a table. Unlike a search, the result includes rows that are not indexed yet. */
import type { Api } from '../../../main/contract/index.ts';
import { RowTitles, titleOfRow } from '../../../main/shared/meaning/rows.ts';
import { toTableRow } from '../../../main/shared/table/rows.ts';

const PAGE_ROWS = 1_000;

/** `isComplete` is false if some rows are only on offline devices. */
export async function loadTitles(
  client: Pick<Api, 'rows' | 'schema'>,
  bucket: string,
): Promise<{ readonly titles: RowTitles; readonly isComplete: boolean }> {
  const { columns } = await client.schema({ bucket });
  const rows = new Map<string, string>();
  let after: string | undefined;
  let isComplete = true;
  do {
    const page = await client.rows({ bucket, limit: PAGE_ROWS, ...(after !== undefined && { after }) });
    for (const row of page.rows) rows.set(row.key, titleOfRow(row.key, columns, toTableRow(row)?.values ?? {}));
    isComplete &&= page.partial === undefined;
    after = page.next;
  } while (after !== undefined);
  return { titles: new RowTitles(rows), isComplete };
}
