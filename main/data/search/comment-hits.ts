/** Finds records by their comments. These hits follow all others, and name only records that are not among them. */
import type { KeyName, SearchHit } from '../../contract/index.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { hasCode } from '../../shared/reads.ts';
import { keyId } from '../../shared/same-key.ts';
import { hasComments, commentTextsOf } from '../comments/format.ts';
import { commentOf, readCommentCopies } from '../comments/threads.ts';
import { hitOfId } from './id-hit.ts';
import type { Index } from './index-thread.ts';
import type { Rank, Sought } from './protocol.ts';
import { compareRanks } from './rank.ts';
import type { Engine } from '../../base/engine/engine.ts';

export interface CommentPage {
  /** The number of hits to skip, including the other hits. */
  readonly from: number;
  readonly after?: Rank | undefined;
  /** The room that the other hits leave on the page. */
  readonly limit: number;
  /** Lists the other hits of all pages. */
  readonly listOthers: () => Promise<readonly KeyName[]>;
}

export interface CommentHits {
  readonly hits: readonly SearchHit[];
  readonly hasNext: boolean;
  /** More threads match than were looked up. */
  readonly isCut: boolean;
  /** This device lacks some comments. */
  readonly isPartial: boolean;
  /** No owner of a matching thread's record has answered. The record may be outside the query's buckets. */
  readonly hasUnreachable: boolean;
  /** The rank of the page's last thread. */
  readonly last?: Rank | undefined;
}

/** Each matching thread costs a lookup of its record. */
const THREADS_MAX = 1_000;
/** Follows every tier of `word-queries.ts`. */
const COMMENT_TIER = 100;
export const NO_COMMENT_HITS: CommentHits = {
  hits: [],
  hasNext: false,
  isCut: false,
  isPartial: false,
  hasUnreachable: false,
};

/** Fills a page on which the other hits have ended. Every device stores all comments. */
export async function commentHits(
  engine: Engine,
  index: Index,
  query: Sought,
  page: CommentPage,
): Promise<CommentHits> {
  if (query.buckets !== undefined || !hasComments(engine)) return NO_COMMENT_HITS;
  const isPartial = !engine.holdsAll(COMMENTS_BUCKET);
  const matches = await index.findComments(query, THREADS_MAX + 1);
  const listed = new Set(matches.length === 0 ? [] : (await page.listOthers()).map(keyId));
  const hits: SearchHit[] = [];
  const ranks: Rank[] = [];
  let hasUnreachable = false;
  for (const { record, id, newest } of matches.slice(0, THREADS_MAX)) {
    const hit = await hitOfId(engine, record, query).catch((error: unknown) => {
      if (!hasCode(error, 'QUORUM_UNREACHABLE')) throw error;
      hasUnreachable = true;
      return undefined;
    });
    if (hit === undefined || listed.has(keyId(hit))) continue;
    listed.add(keyId(hit));
    const rank: Rank = [COMMENT_TIER, -Date.parse(newest), '', record];
    if (listed.size <= page.from || (page.after !== undefined && compareRanks(rank, page.after) <= 0)) continue;
    if (ranks.length === page.limit)
      return { hits, hasNext: true, isCut: false, isPartial, hasUnreachable, last: ranks.at(-1) };
    ranks.push(rank);
    const comment = commentOf(await readCommentCopies(engine, [record], id));
    if (comment === undefined) continue;
    const values = commentTextsOf(comment).map((text) => ({
      bytes: new TextEncoder().encode(text),
      contentType: 'text/plain',
    }));
    const [found] = await index.explain(query, [{ bucket: COMMENTS_BUCKET, key: '', values }]);
    if (found !== undefined) hits.push({ ...hit, where: 'comment', comment: id, snippet: found.snippet });
  }
  return { hits, hasNext: false, isCut: matches.length > THREADS_MAX, isPartial, hasUnreachable };
}
