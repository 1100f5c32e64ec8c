/** Lists a table's rows in their manual order. */
import type { Engine } from '../../base/engine/engine.ts';
import { BY_NAME, MANUAL_ORDER } from '../../shared/table/rows.ts';
import { UNPLACED } from '../../shared/table/places.ts';
import { readSchema } from '../columns/schemas.ts';
import { criteriaOf } from '../queries/criteria.ts';
import { comparatorOf, sorted, type Ranked } from '../queries/ranking.ts';
import { RowReader } from '../queries/row-reader.ts';
import { QuerySelection } from '../queries/selection.ts';
import type { RowCache } from '../records/row-cache.ts';
import type { SeenRow } from '../places/origins.ts';
import { listPageKeys } from '../places/pages.ts';

export interface OrderPorts {
  readonly engine: Engine;
  readonly rows?: RowCache | undefined;
}

interface Scan {
  /** Stops after this many rows, in the order of their keys. */
  readonly limit?: number;
  readonly signal?: AbortSignal | undefined;
}

/** Scans the bucket, and omits the rows that no device returns. */
export async function readOrderedRows(
  { engine, rows: cache }: OrderPorts,
  bucket: string,
  { limit = Infinity, signal }: Scan = {},
): Promise<readonly (SeenRow & { readonly isPlaced: boolean })[]> {
  const criteria = { ...criteriaOf(await readSchema(engine, bucket), {}), orders: [MANUAL_ORDER, BY_NAME] };
  const reader = new RowReader(engine, cache, String, signal);
  const selection = new QuerySelection(engine, bucket, criteria, reader, { me: null });
  const rows: (Ranked & SeenRow)[] = [];
  for await (const matches of selection.matches(() => reader.scan(bucket))) {
    for (const { key, positions, record } of matches.slice(0, limit - rows.length))
      rows.push({ key, positions, context: record.context });
    if (rows.length >= limit) break;
  }
  return (await sorted(rows, comparatorOf(criteria.orders))).map(({ key, context, positions }) => ({
    key,
    context,
    isPlaced: positions[0]?.key !== UNPLACED,
  }));
}

/** The index of each row in the manual order, by key. Empty if no row of the table ever had a place. */
export async function readRowIndexes(
  engine: Engine,
  bucket: string,
  signal?: AbortSignal,
): Promise<ReadonlyMap<string, number>> {
  if ((await listPageKeys(engine, bucket)).length === 0) return new Map();
  return new Map((await readOrderedRows({ engine }, bucket, { signal })).map(({ key }, index) => [key, index]));
}
