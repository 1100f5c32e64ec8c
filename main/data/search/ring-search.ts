/** Searches the whole team: each member ranks the keys of its share, and the member that asks merges their pages. */
import * as v from 'valibot';
import * as schemas from '../../base/formats/schemas.ts';
import type { SearchHit, SearchPage } from '../../contract/index.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import type { Gathered } from '../index-queries/question.ts';
import { NO_COMMENT_HITS } from './comment-hits.ts';
import type { Rank, Sought } from './protocol.ts';
import { encodeCursor, mergeRanked, RANK, type Ranked, rankedSchema } from './rank.ts';
import { completenessOf, parseQuery, type Search, type SearchTerms, type ShareHits } from './search.ts';
import { unindexedField } from './switches.ts';

export interface RingSearch {
  /**
   * @param scope The buckets of a scoped token.
   * @throws ApiError `BAD_REQUEST` as `parseQuery` does.
   */
  find(request: SearchTerms & Page, scope?: readonly string[]): Promise<SearchPage>;
}

interface Page {
  readonly limit: number;
  /** The rank of the previous page's last hit, or the number of hits to skip. */
  readonly after?: Rank | number;
}

/** Which keys the members return. They add the rank of one more key, which shows that another page follows. */
interface Range {
  readonly after: Rank | undefined;
  readonly limit: number;
  readonly withHits: boolean;
}

const QUERY_CHARS_MAX = 256;
export const HITS_LIMIT_MAX = 100;
/** The most ranks in an answer without hits. */
const RANKS_MAX = 1_000;
/** As many hits as a numeric cursor can skip. */
const LISTED_MAX = 1_000_000;

export const SEARCH_TERMS = {
  q: v.pipe(v.string(), v.maxLength(QUERY_CHARS_MAX, `at most ${QUERY_CHARS_MAX} characters`)),
  loose: schemas.optionalFlag,
  bucket: v.exactOptional(schemas.bucket),
  folder: v.exactOptional(v.pipe(schemas.prefix, v.regex(/^$|\/$/, 'ends with a slash'))),
};

const HIT = v.object({
  bucket: v.string(),
  key: v.string(),
  contentType: v.string(),
  where: v.picklist(['name', 'text', 'field']),
  field: v.exactOptional(v.string()),
  snippet: v.string(),
  matched: v.exactOptional(v.array(v.string())),
  writtenAt: v.string(),
});

const SEARCH = {
  name: 'search',
  needsTexts: true,
  params: v.pipe(
    v.object({ ...SEARCH_TERMS, after: v.optional(RANK), limit: schemas.integer(1, RANKS_MAX), withHits: v.boolean() }),
    v.check(({ limit, withHits }) => !withHits || limit <= HITS_LIMIT_MAX),
  ),
  result: v.object({ ranked: rankedSchema<SearchHit>(HIT), cutTier: v.optional(v.number()), isCurrent: v.boolean() }),
};

export function openRingSearch(search: Search, queries: IndexQueries): RingSearch {
  const ask = queries.register(SEARCH, ({ after, limit, withHits, ...terms }, { share, scope, isLocal }) =>
    search.findInShare({ ...parseQuery(terms, scope), after, limit, share }, { withHits, isCaughtUp: !isLocal }),
  );
  return {
    async find({ after = 0, limit, ...terms }, scope) {
      const options = { buckets: terms.bucket === undefined ? undefined : [terms.bucket], scope };
      const omitted = unindexedField(queries.unindexed(options));
      if (typeof after === 'number' && (await queries.isLocal(options)))
        return { ...(await search.find({ ...terms, buckets: scope, from: after, limit })), ...omitted };
      const reader = new RankReader((range) => ask({ ...terms, ...range }, options));
      return { ...(await findPage(search, parseQuery(terms, scope), reader, { after, limit })), ...omitted };
    },
  };
}

async function findPage(search: Search, query: Sought, reader: RankReader, page: Required<Page>): Promise<SearchPage> {
  const { limit } = page;
  const from = typeof page.after === 'number' ? page.after : 0;
  const after = typeof page.after === 'number' ? (await reader.readFirst(from)).at(-1)?.rank : page.after;
  const found = await reader.read({ after, limit, withHits: true });
  const shown = found.slice(0, limit);
  const listOthers = async () =>
    (after === undefined ? found : await reader.readFirst(LISTED_MAX)).map(({ rank: [, , bucket, key] }) => ({
      bucket,
      key,
    }));
  const comments =
    found.length > limit
      ? NO_COMMENT_HITS
      : await search.findComments(query, { from, after, limit: limit - shown.length, listOthers });
  const last = found.length > limit || comments.hasNext ? (comments.last ?? shown.at(-1)?.rank) : undefined;
  return {
    hits: [...shown.flatMap(({ item }) => item ?? []), ...comments.hits],
    ...(last && { next: encodeCursor(last) }),
    ...completenessOf(reader.isCurrent, reader.isCut || comments.isCut),
    ...((reader.isPartial || comments.isPartial || comments.hasUnreachable) && { partial: true }),
  };
}

/** Reads ranges of one query's merged hits, and collects what may be missing from them. */
class RankReader {
  isCurrent = true;
  isCut = false;
  isPartial = false;
  readonly #ask: (range: Range) => Promise<Gathered<ShareHits>>;

  constructor(ask: (range: Range) => Promise<Gathered<ShareHits>>) {
    this.#ask = ask;
  }

  async read(range: Range): Promise<readonly Ranked<SearchHit>[]> {
    const { own, others, uncovered } = await this.#ask(range);
    const answers = [own, ...others];
    const ranked = mergeRanked(answers).slice(0, range.limit + 1);
    // A member with few exact hits expands the words, even if the others' exact hits fill the page.
    const [lastTier] = ranked[range.limit]?.rank ?? [Infinity];
    this.isCut ||= answers.some(({ cutTier }) => cutTier !== undefined && cutTier <= lastTier);
    this.isCurrent &&= answers.every(({ isCurrent }) => isCurrent);
    this.isPartial ||= uncovered.length > 0;
    return ranked;
  }

  /** Reads only the ranks. */
  async readFirst(count: number): Promise<readonly Ranked<SearchHit>[]> {
    const all: Ranked<SearchHit>[] = [];
    while (all.length < count) {
      const limit = Math.min(RANKS_MAX, count - all.length);
      const ranked = await this.read({ after: all.at(-1)?.rank, limit, withHits: false });
      all.push(...ranked.slice(0, limit));
      if (ranked.length <= limit) break;
    }
    return all;
  }
}
