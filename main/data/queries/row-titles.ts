/** Reads the titles of a table's rows through the row cache. */
import type { Engine } from '../../base/engine/engine.ts';
import { RowTitles, titleOfRow } from '../../shared/meaning/rows.ts';
import { readSchema } from '../columns/schemas.ts';
import type { RowCache } from '../records/row-cache.ts';
import { RowReader } from './row-reader.ts';

/** Scans the whole bucket. `isComplete` is false if some rows could not be read; any title may belong to those too. */
export async function readRowTitles(
  { engine, rows }: { readonly engine: Engine; readonly rows?: RowCache | undefined },
  bucket: string,
  signal?: AbortSignal,
): Promise<{ readonly titles: RowTitles; readonly isComplete: boolean }> {
  const { columns } = await readSchema(engine, bucket);
  const reader = new RowReader(engine, rows, String, signal);
  const titles = new Map<string, string>();
  for await (const group of reader.scan(bucket))
    for (const { key, row } of group) titles.set(key, titleOfRow(key, columns, row?.values ?? {}));
  return { titles: new RowTitles(titles), isComplete: reader.isComplete };
}
