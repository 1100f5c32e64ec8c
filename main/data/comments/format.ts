/**
 * The stored form of comments, in the bucket `.ringleaf-comments`. main/data/comments/README.md explains the design.
 *
 *     RECORD-ID/COMMENT-ID    {version: 1, text, by, at, mentions, edited?, otherTexts?,
 *                              quote?, quotePrefix?, quoteSuffix?, quoteOverlap?}
 */
import * as v from 'valibot';
import type { CommentContent, CommentName } from '../../contract/collaboration/comments.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';

const FORMAT = 1;
const KEY = /^([A-Z]{16})\/([0-9a-f]{32})$/;

/** Accepts only the output of `toISOString` for four-digit years, so that times sort as text. */
export const commentTime = v.pipe(
  v.string(),
  v.check((text) => /^\d/.test(text) && new Date(text).toJSON() === text, 'a time such as 2026-01-31T09:30:00.000Z'),
);
const content = v.object({
  text: v.string(),
  by: v.string(),
  at: commentTime,
  mentions: v.array(v.string()),
  quote: v.exactOptional(v.string()),
  quotePrefix: v.exactOptional(v.string()),
  quoteSuffix: v.exactOptional(v.string()),
  quoteOverlap: v.exactOptional(v.number()),
  edited: v.exactOptional(v.object({ by: v.string(), at: commentTime })),
  otherTexts: v.exactOptional(v.array(v.string())),
});
const stored = v.pipe(v.string(), v.parseJson(), v.object({ version: v.literal(FORMAT), ...content.entries }));

export function commentKey({ record, id }: CommentName): string {
  return `${record}/${id}`;
}

/** Returns `undefined` for the bucket's other keys, such as read marks. */
export function parseCommentKey(key: string): CommentName | undefined {
  const [, record, id] = KEY.exec(key) ?? [];
  return record === undefined || id === undefined ? undefined : { record, id };
}

export function encodeComment(comment: CommentContent): Uint8Array {
  return Buffer.from(JSON.stringify({ version: FORMAT, ...v.parse(content, comment) }));
}

/** Joins the values of a comment's siblings. Returns `undefined` if each is a deletion or has an unknown format. */
export function decodeComment(values: readonly (Uint8Array | string | undefined)[]): CommentContent | undefined {
  return joinComments(
    values.flatMap((value = '') => {
      const parsed = v.safeParse(stored, typeof value === 'string' ? value : Buffer.from(value).toString());
      return parsed.success ? [v.parse(content, parsed.output)] : [];
    }),
  );
}

/** The latest version, with the texts and mentions of the others. The order of `versions` does not matter. */
function joinComments(versions: readonly CommentContent[]): CommentContent | undefined {
  const rank = (one: CommentContent): string => JSON.stringify([one.edited?.at ?? '', one]);
  const sorted = versions.toSorted((a, b) => (rank(a) < rank(b) ? 1 : -1));
  const [latest] = sorted;
  const mentions = [...new Set(sorted.flatMap((one) => one.mentions))];
  // An edit by 0.10 lacks the context of the quote, so another version may be the only one that has it.
  const { quotePrefix, quoteSuffix, quoteOverlap } =
    sorted.find((one) => (one.quotePrefix ?? one.quoteSuffix) !== undefined) ?? {};
  const context = {
    ...(quotePrefix !== undefined && { quotePrefix }),
    ...(quoteSuffix !== undefined && { quoteSuffix }),
    ...(quoteOverlap !== undefined && { quoteOverlap }),
  };
  return latest && withOtherTexts({ ...latest, ...context, mentions }, sorted.flatMap(commentTextsOf));
}

export function commentTextsOf({ text, otherTexts = [] }: CommentContent): readonly string[] {
  return [text, ...otherTexts];
}

/** Replaces `otherTexts` with those of `texts` that differ from the comment's own. */
export function withOtherTexts(comment: CommentContent, texts: readonly string[]): CommentContent {
  const { otherTexts: _replaced, ...rest } = comment;
  const otherTexts = [...new Set(texts)].filter((text) => text !== comment.text);
  return { ...rest, ...(otherTexts.length > 0 && { otherTexts }) };
}

/** False until the team has written its first comment. */
export function hasComments(engine: Pick<Engine, 'bucketSettings'>): boolean {
  return isSetUp(engine, COMMENTS_BUCKET);
}
