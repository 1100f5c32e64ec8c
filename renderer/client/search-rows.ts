/** Full-text search within a folder, returning list rows. */
import type { Api, KeyRow } from '../../main/contract/index.ts';
import { toSearchQuery } from '../../main/shared/search-query.ts';

const HITS_MAX = 50;

export interface FolderSearch {
  readonly bucket: string;
  /** Includes the trailing slash. Empty for the whole bucket. */
  readonly folder: string;
  readonly query: string;
}

export interface RowsFound {
  /** Best match first. */
  readonly rows: readonly KeyRow[];
  /** The search has more hits than `rows`. */
  readonly hasMore: boolean;
  /** False if the index is still being built or a request failed. */
  readonly complete: boolean;
}

export async function searchRows(
  client: Pick<Api, 'search' | 'keys'>,
  { bucket, folder, query }: FolderSearch,
): Promise<RowsFound> {
  if (!/[\p{L}\p{N}]/u.test(query)) return { rows: [], hasMore: false, complete: true };
  const found = await client
    .search({ q: toSearchQuery(query), loose: true, bucket, folder, limit: HITS_MAX })
    .catch(() => undefined);
  const keys = (found?.hits ?? []).map(({ key }) => key);
  // A key sorts first among the keys it is a prefix of.
  const pages = await Promise.all(
    keys.map((key) =>
      client.keys({ bucket, prefix: key, limit: 1, here: true }).then(
        (page) => page.keys[0],
        () => null,
      ),
    ),
  );
  const rows = pages.flatMap((row, at) => (row && row.key === keys[at] ? [row] : []));
  const isCut = found?.cut === true;
  return {
    rows,
    hasMore: isCut || found?.next !== undefined,
    complete: (isCut || found?.complete === true) && !pages.includes(null),
  };
}
