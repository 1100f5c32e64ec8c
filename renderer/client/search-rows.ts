/** Full-text search within a folder, returning list rows. */
import type { Api, KeyRow, Params, SearchPage } from '../../main/contract/index.ts';
import { mapLimit } from '../../main/shared/each-limit.ts';
import { toSearchQuery } from '../../main/shared/search-query.ts';

const FIRST_HITS = 50;
/** "Show all results" lists this many hits, and each "Show more results" as many more. */
const MORE_HITS = 300;
/** The most hits that one `search` call returns. */
const HITS_PER_CALL = 100;

export interface FolderSearch {
  readonly bucket: string;
  /** Includes the trailing slash. Empty for the whole bucket. */
  readonly folder: string;
  readonly query: string;
  /** The most hits to list. */
  readonly limit?: number | undefined;
}

export interface RowsFound {
  /** Best match first. */
  readonly rows: readonly KeyRow[];
  /** The search has more hits than `rows`. */
  readonly hasMore: boolean;
  /** The search has skipped loose matches, which only a longer word finds. */
  readonly isCut: boolean;
  /** False if the index is still being built or a request failed. */
  readonly complete: boolean;
  /** Some devices did not answer. */
  readonly partial?: true;
  readonly unindexed?: readonly string[];
}

/** The limit that follows `limit`. */
export function nextLimit(limit = 0): number {
  return (Math.floor(limit / MORE_HITS) + 1) * MORE_HITS;
}

/** Joins the pages of a search, up to `wanted` hits. */
export async function searchUpTo(
  client: Pick<Api, 'search'>,
  query: Params<'search'>,
  wanted: number,
): Promise<SearchPage> {
  const limit = Math.min(wanted, HITS_PER_CALL);
  let page = await client.search({ ...query, limit });
  for (let read = limit; read < wanted && page.next !== undefined; read += limit) {
    const later = await client.search({ ...query, limit, after: page.next });
    page = { ...later, ...(page.partial && { partial: true }), hits: [...page.hits, ...later.hits] };
  }
  return page;
}

export async function searchRows(
  client: Pick<Api, 'search' | 'keys'>,
  { bucket, folder, query, limit = FIRST_HITS }: FolderSearch,
): Promise<RowsFound> {
  if (!/[\p{L}\p{N}]/u.test(query)) return { rows: [], hasMore: false, isCut: false, complete: true };
  const found = await searchUpTo(client, { q: toSearchQuery(query), loose: true, bucket, folder }, limit).catch(
    () => undefined,
  );
  const keys = [...new Set((found?.hits ?? []).map(({ key }) => key))];
  // A key sorts first among the keys it is a prefix of.
  const pages = await mapLimit(keys, FIRST_HITS, (key) =>
    client.keys({ bucket, prefix: key, limit: 1, here: true }).catch(() => null),
  );
  const rows = pages.flatMap((page, at) => page?.keys.filter(({ key }) => key === keys[at]) ?? []);
  const isCut = found?.cut === true;
  return {
    rows,
    hasMore: found?.next !== undefined,
    isCut,
    complete: (isCut || found?.complete === true) && !pages.includes(null),
    ...(found?.unindexed && { unindexed: found.unindexed }),
    ...([found, ...pages].some((page) => page?.partial !== undefined) && { partial: true }),
  };
}
