/** Selects the records of a view for an export. */
import type { Engine } from '../../base/engine/engine.ts';
import { toParsedRecord, type ParsedRecord } from '../records/row-cache.ts';
import type { Criteria } from './criteria.ts';
import { comparatorOf, sorted, type Ranked } from './ranking.ts';
import { QuerySelection, type Caller } from './selection.ts';
import type { RecordReader } from './table-sources.ts';

/** The JSON of a record's newest version, and that of its other versions. */
export interface RecordVersions {
  readonly key: string;
  readonly context: string;
  readonly json: string;
  readonly others: readonly string[];
}

interface ViewKeys {
  /** The records whose newest version matches, in the view's order. */
  readonly keys: readonly string[];
  /** The records in conflict of which another version matches. */
  readonly disputed: ReadonlySet<string>;
}

/** @throws ApiError as a query does. */
export async function viewKeys(
  engine: Engine,
  bucket: string,
  criteria: Criteria,
  reader: RecordReader & { readonly versions: () => AsyncIterable<RecordVersions | 'incomplete'> },
  caller: Caller,
): Promise<ViewKeys> {
  const selection = new QuerySelection(engine, bucket, criteria, reader, caller);
  let isWhole = true;
  const older = new Set<ParsedRecord>();
  const disputed = new Set<string>();
  async function* scan(): AsyncGenerator<readonly ParsedRecord[], void> {
    for await (const record of reader.versions())
      if (record === 'incomplete') isWhole = false;
      else {
        const { key, context } = record;
        const parse = (text: string) => toParsedRecord({ key, text, context, siblings: 1 });
        const others = record.others.map(parse);
        for (const other of others) older.add(other);
        yield [parse(record.json), ...others];
      }
  }
  const rows: Ranked[] = [];
  for await (const matches of selection.matches(scan))
    for (const { key, record, positions } of matches)
      if (older.has(record)) disputed.add(key);
      else rows.push({ key, positions });
  await selection.requireColumns(isWhole);
  return { keys: (await sorted(rows, comparatorOf(criteria.orders))).map(({ key }) => key), disputed };
}
