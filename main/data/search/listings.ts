/** Lists the team's tags, and its keys by their last change. */
import * as v from 'valibot';
import { compareText } from '../../../p2p/index.ts';
import { toKeyRow } from '../../base/engine/outcomes.ts';
import * as schemas from '../../base/formats/schemas.ts';
import type { Indexed, KeyName, Params, Result, TitlePage } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { tagKey } from '../../shared/links/scan.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import type { AskOptions, Gathered } from '../index-queries/question.ts';
import type { ChangedQuery, Rank, RowCursor } from './protocol.ts';
import { encodeCursor, mergeRanked, RANK, rankedSchema } from './rank.ts';
import type { Search } from './search.ts';
import { unindexedField } from './switches.ts';

export interface Listings {
  tags(params: Params<'tags'>): Promise<Result<'tags'>>;
  titles(query: ChangedQuery<RowCursor | Rank>): Promise<TitlePage>;
}

type Row = TitlePage['keys'][number];

export const TAG_CHARS_MAX = 1_024;
/** How long a request waits for the index to catch up. */
const WAIT_MS = 3_000;
const READS_AT_ONCE = 16;

const TAGS = {
  name: 'tags',
  params: v.object({ bucket: v.exactOptional(schemas.bucket) }),
  result: v.object({
    tags: v.pipe(v.array(v.object({ tag: v.string(), count: schemas.integer(1) })), v.readonly()),
    complete: v.boolean(),
  }),
};

const TITLES = {
  name: 'titles',
  params: v.object({
    bucket: v.exactOptional(schemas.bucket),
    prefix: v.exactOptional(schemas.prefix),
    tag: v.exactOptional(schemas.text(TAG_CHARS_MAX)),
    after: v.optional(RANK),
    limit: schemas.pageLimit,
  }),
  result: v.object({
    ranked: rankedSchema<Row>(
      v.object({
        bucket: v.string(),
        key: v.string(),
        siblings: v.number(),
        contentType: v.string(),
        size: v.number(),
        writtenBy: v.string(),
        writtenAt: v.string(),
        isFile: v.exactOptional(v.literal(true)),
      }),
    ),
    complete: v.boolean(),
  }),
};

export function openListings(search: Pick<Search, 'linkIndex'>, queries: IndexQueries): Listings {
  const catchUp = (bucket: string | undefined): Promise<boolean> =>
    search.linkIndex().catchUp(WAIT_MS, (name) => bucket !== undefined && name.bucket !== bucket);

  async function readRow({ bucket, key }: KeyName): Promise<Row | undefined> {
    const { stored } = await search.linkIndex().read({ bucket, key });
    const [newest] = stored.toSorted((a, b) => b.writtenAt - a.writtenAt);
    const live = stored.length;
    return newest && { bucket, ...toKeyRow({ ...newest, key, live, siblings: live, size: newest.value.length }) };
  }

  async function listLocally({ limit, ...query }: ChangedQuery): Promise<TitlePage> {
    const complete = await catchUp(query.bucket);
    const found = await search.linkIndex().changed({ ...query, limit: limit + 1 });
    const rows = await mapLimit(found.slice(0, limit), READS_AT_ONCE, readRow);
    const last = found.length > limit ? found[limit - 1] : undefined;
    return { keys: rows.flatMap((row) => row ?? []), ...(last && { next: `${last.writtenAt}.${last.id}` }), complete };
  }

  const askTags = queries.register(TAGS, async ({ bucket }, { share, isLocal }) => {
    const complete = !isLocal || (await catchUp(bucket));
    return { tags: await search.linkIndex().tags(bucket, share), complete };
  });

  const askTitles = queries.register(TITLES, async (query, { share, isLocal }) => {
    const complete = !isLocal || (await catchUp(query.bucket));
    const ranks = await search.linkIndex().rankChanged({ ...query, limit: query.limit + 1 }, share);
    const ranked = await mapLimit(ranks, READS_AT_ONCE, async (rank) => {
      const [, , bucket, key] = rank;
      const item = await readRow({ bucket, key });
      return { rank, ...(item && { item }) };
    });
    return { ranked, complete };
  });

  return {
    async tags(params) {
      const omitted = unindexedField(queries.unindexed(coverOf(params)));
      const gathered = await askTags(params, coverOf(params));
      const all = [gathered.own, ...gathered.others].flatMap(({ tags }) => tags);
      const tags = [...Map.groupBy(all, ({ tag }) => tagKey(tag))]
        .sort(([a], [b]) => compareText(a, b))
        .map(([, counts]) =>
          counts.reduce((a, b) => ({ tag: compareText(a.tag, b.tag) < 0 ? a.tag : b.tag, count: a.count + b.count })),
        );
      return { tags, ...marksOf(gathered), ...omitted };
    },
    async titles({ after, ...query }) {
      const omitted = unindexedField(queries.unindexed(coverOf(query)));
      if ((after === undefined || 'id' in after) && (await queries.isLocal(coverOf(query))))
        return { ...(await listLocally({ ...query, after })), ...omitted };
      const gathered = await askTitles({ ...query, after: after && toRank(after) }, coverOf(query));
      const ranked = mergeRanked([gathered.own, ...gathered.others]);
      const last = ranked.length > query.limit ? ranked[query.limit - 1] : undefined;
      const keys = ranked.slice(0, query.limit).flatMap(({ item }) => item ?? []);
      return { keys, ...(last && { next: encodeCursor(last.rank) }), ...marksOf(gathered), ...omitted };
    },
  };
}

function coverOf({ bucket }: { readonly bucket?: string }): AskOptions {
  return bucket === undefined ? {} : { buckets: [bucket] };
}

function marksOf({ own, uncovered }: Gathered<Indexed>): Indexed {
  return { complete: own.complete, ...(uncovered.length > 0 && { partial: true }) };
}

/** A row id means nothing to other members, so the list repeats the keys of its millisecond rather than miss one. */
function toRank(cursor: RowCursor | Rank): Rank {
  return 'id' in cursor ? [0, -cursor.writtenAt, '', ''] : cursor;
}
