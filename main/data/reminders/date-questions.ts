/** Asks the ring for the rows with dates. One request to each member carries the queries of all tables. */
import * as v from 'valibot';
import { list, optional, text } from '../../base/formats/schemas.ts';
import { COLUMNS_MAX } from '../columns/validation.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import type { Question, Share } from '../index-queries/question.ts';
import type { DatedRecord, DatedRow, DateQuery, SinceQuery } from '../search/protocol.ts';

type DateQuestion<Query, Row> = Question<readonly Query[], readonly (readonly Row[])[]>;

/** Returns the rows of each query in no order, and the buckets in which rows may be missing. */
export type AskDates<Query, Row> = (
  queries: readonly Query[],
) => Promise<{ readonly rows: readonly (readonly Row[])[]; readonly uncovered: readonly string[] }>;

const QUERIES_MAX = 1_000;
/** About as many as fit into a reply. */
const PEER_ROWS_MAX = 50_000;
/** A column's choices with their former names. */
const EXCEPTIONS_MAX = 10_000;

const day = text('2027-04-03'.length);
/** A calendar reads two dates, its resource, and all person columns. */
const fields = list(v.string(), 3 + COLUMNS_MAX);
/** JSON turns a missing value into `null`, which the index never stores. */
const cell = v.pipe(
  v.unknown(),
  v.transform((value) => value ?? undefined),
);

export const DUE_DATES: DateQuestion<DateQuery, DatedRow> = {
  name: 'dueDates',
  params: list(
    v.object({
      bucket: v.string(),
      field: v.string(),
      until: day,
      fields,
      unless: optional(v.object({ field: v.string(), prefix: v.string() })),
      except: optional(list(v.tuple([v.string(), v.union([v.string(), v.boolean()])]), EXCEPTIONS_MAX)),
    }),
    QUERIES_MAX,
  ),
  result: v.array(v.array(v.object({ key: v.string(), day, time: v.string(), values: v.array(cell) }))),
};

/** `v.record` would drop a field that is named `constructor`. */
const cells = v.custom<DatedRecord['siblings'][number]>((value) => typeof value === 'object' && value !== null);

export const BOOKINGS: DateQuestion<SinceQuery, DatedRecord> = {
  name: 'bookings',
  params: list(v.object({ bucket: v.string(), dates: list(v.string(), 2), since: day, fields }), QUERIES_MAX),
  result: v.array(v.array(v.object({ key: v.string(), siblings: v.array(cells) }))),
};

/** @param find Answers one query from this member's index. */
export function registerDates<Query extends { readonly bucket: string }, Row>(
  indexQueries: Pick<IndexQueries, 'register'>,
  question: DateQuestion<Query, Row>,
  find: (query: Query, share: Share) => Promise<readonly Row[]>,
): AskDates<Query, Row> {
  const ask = indexQueries.register(question, async (queries, { share, isLocal }) => {
    if (isLocal) return Promise.all(queries.map((query) => find(query, share)));
    const found: (readonly Row[])[] = [];
    let count = 0;
    for (const query of queries) {
      const rows = share.partitions.has(query.bucket) ? await find(query, share) : [];
      count += rows.length;
      if (count > PEER_ROWS_MAX) throw new RangeError(`The answer has more than ${PEER_ROWS_MAX} rows.`);
      found.push(rows);
    }
    return found;
  });
  return async (queries) => {
    const { own, others, uncovered } = await ask(queries, { buckets: queries.map(({ bucket }) => bucket) });
    return { rows: own.map((rows, at) => rows.concat(...others.map((answer) => answer[at] ?? []))), uncovered };
  };
}
