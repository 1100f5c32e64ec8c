/** Selects the records of a view for an export. */
import type { Engine } from '../../base/engine/engine.ts';
import { toParsedRecord, type ParsedRecord } from '../records/row-cache.ts';
import type { Criteria } from './criteria.ts';
import { comparatorOf, sorted, type Ranked } from './ranking.ts';
import { QuerySelection, type Caller } from './selection.ts';
import type { RecordReader } from './table-sources.ts';

/** Returns the keys of all matching records, in the view's order. @throws ApiError as a query does. */
export async function viewKeys(
  engine: Engine,
  bucket: string,
  criteria: Criteria,
  reader: RecordReader,
  caller: Caller,
): Promise<readonly string[]> {
  const selection = new QuerySelection(engine, bucket, criteria, reader, caller);
  let isWhole = true;
  async function* scan(): AsyncGenerator<readonly ParsedRecord[], void> {
    for await (const record of reader.all(bucket))
      if (record === 'incomplete') isWhole = false;
      else yield [toParsedRecord({ key: record.key, text: record.json, context: '', siblings: 1 })];
  }
  const rows: Ranked[] = [];
  for await (const matches of selection.matches(scan))
    rows.push(...matches.map(({ key, positions }) => ({ key, positions })));
  await selection.requireColumns(isWhole);
  return (await sorted(rows, comparatorOf(criteria.orders))).map(({ key }) => key);
}
