/** Finds records by their comments. These hits follow all others, and name only records that are not among them. */
import type { SearchHit } from '../../contract/index.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { hasCode } from '../../shared/reads.ts';
import { keyId } from '../../shared/same-key.ts';
import { hasComments, commentTextsOf } from '../comments/format.ts';
import { commentOf, readCommentCopies } from '../comments/threads.ts';
import { hitOfId } from './id-hit.ts';
import type { Index } from './index-thread.ts';
import type { Query } from './protocol.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

export interface CommentHits {
  readonly hits: readonly SearchHit[];
  readonly hasNext: boolean;
  /** More threads match than were looked up. */
  readonly isCut: boolean;
}

/** Each matching thread costs a lookup of its record. */
const THREADS_MAX = 1_000;
export const NO_COMMENT_HITS: CommentHits = { hits: [], hasNext: false, isCut: false };

/** Fills a page on which the other hits have ended. */
export async function commentHits(engine: KeyEngine, index: Index, query: Query): Promise<CommentHits> {
  const matches = hasComments(engine) ? await index.findComments(query, THREADS_MAX + 1) : [];
  if (matches.length === 0) return NO_COMMENT_HITS;
  const end = query.from + query.limit;
  const listed = new Set((await index.find({ ...query, from: 0, limit: end })).keys.map(keyId));
  const hits: SearchHit[] = [];
  for (const { record, id } of matches.slice(0, THREADS_MAX)) {
    const hit = await hitOfId(engine, record, query).catch((error: unknown) => {
      // Search covers the records that this device can read now.
      if (hasCode(error, 'QUORUM_UNREACHABLE')) return undefined;
      throw error;
    });
    if (hit === undefined || listed.has(keyId(hit))) continue;
    listed.add(keyId(hit));
    if (listed.size > end) return { hits, hasNext: true, isCut: false };
    const comment = listed.size > query.from ? commentOf(await readCommentCopies(engine, [record], id)) : undefined;
    if (comment === undefined) continue;
    const values = commentTextsOf(comment).map((text) => ({
      bytes: new TextEncoder().encode(text),
      contentType: 'text/plain',
    }));
    const [found] = await index.explain(query, [{ bucket: COMMENTS_BUCKET, key: '', values }]);
    if (found !== undefined) hits.push({ ...hit, where: 'comment', comment: id, snippet: found.snippet });
  }
  return { hits, hasNext: false, isCut: matches.length > THREADS_MAX };
}
