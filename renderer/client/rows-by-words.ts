/** Rows of a folder that have some words in their title, text or fields: a list is searched by any word of them. */
import type { Api, KeyRow } from '../../main/contract/index.ts';
import { questionOf } from '../../main/shared/question.ts';

const HITS_MAX = 50;

export interface Sought {
  readonly bucket: string;
  /** With its last slash; empty: all of the bucket. */
  readonly folder: string;
  readonly words: string;
}

export interface RowsFound {
  /** Best first. */
  readonly rows: readonly KeyRow[];
  /** More have the words than are given. */
  readonly isMore: boolean;
  /** False: the index is being made, or something could not be asked, so there may be more. */
  readonly complete: boolean;
}

export async function rowsByWords(
  client: Pick<Api, 'search' | 'keys'>,
  { bucket, folder, words }: Sought,
): Promise<RowsFound> {
  if (!/[\p{L}\p{N}]/u.test(words)) return { rows: [], isMore: false, complete: true };
  const found = await client.search({ q: questionOf(words), bucket, folder, limit: HITS_MAX }).catch(() => undefined);
  const keys = (found?.hits ?? []).map(({ key }) => key);
  // A key is the first of all that it is a prefix of.
  const pages = await Promise.all(
    keys.map((key) =>
      client.keys({ bucket, prefix: key, limit: 1, here: true }).then(
        (page) => page.keys[0],
        () => null,
      ),
    ),
  );
  const rows = pages.flatMap((row, at) => (row && row.key === keys[at] ? [row] : []));
  return { rows, isMore: found?.next !== undefined, complete: found?.complete === true && !pages.includes(null) };
}
