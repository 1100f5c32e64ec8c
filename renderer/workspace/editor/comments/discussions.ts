/** Groups a record's comments into threads. */
import type { QuoteContext, Resolver, ThreadComment } from '../../../../main/contract/index.ts';
import type { Quote } from '../../../content/comments/quoted-passages.ts';

export interface Discussion {
  /** The id of the first comment. */
  readonly id: string;
  /** `undefined` if the first comment was deleted. */
  readonly first: ThreadComment | undefined;
  readonly replies: readonly ThreadComment[];
  readonly resolved: Resolver | undefined;
  /** A comment that the member can find the thread by. `undefined` if all were deleted. */
  readonly stored: ThreadComment | undefined;
  /** The user is writing a reply or editing a comment, so the thread must stay on screen. */
  readonly hasDraft: boolean;
}

/**
 * Returns the threads, oldest first. A draft keeps its comment or thread after a teammate has deleted it.
 *
 * @param edited The comment that is being edited.
 * @param repliedTo The ids of the threads that have an unsent reply.
 * @param listed The ids of threads that have been on screen. They keep their order, because a moved field loses the focus.
 */
export function discussionsOf(
  comments: readonly ThreadComment[],
  edited: ThreadComment | undefined,
  repliedTo: readonly string[],
  listed: Iterable<string> = [],
): readonly Discussion[] {
  const deleted = edited === undefined || comments.some(({ id }) => id === edited.id) ? undefined : edited;
  const threads = Map.groupBy(
    deleted === undefined ? comments : [...comments, deleted],
    ({ id, replyTo }) => replyTo ?? id,
  );
  const ids = [...new Set([...listed, ...threads.keys(), ...repliedTo])];
  return ids
    .filter((id) => threads.has(id) || repliedTo.includes(id))
    .map((id) => {
      const thread = threads.get(id) ?? [];
      const stored = thread.find((comment) => comment !== deleted);
      return {
        id,
        first: thread.find((comment) => comment.id === id),
        replies: thread.filter((comment) => comment.id !== id),
        resolved: stored?.resolved,
        stored,
        hasDraft: repliedTo.includes(id) || thread.some((comment) => comment.id === edited?.id),
      };
    });
}

/** @param past The context of a comment that has none of its own. */
export function quoteOf(first: ThreadComment, past: QuoteContext | undefined): Quote {
  const { id, quote: text = '', quotePrefix, quoteSuffix, quoteOverlap } = first;
  if ((quotePrefix ?? quoteSuffix) === undefined) return { id, text, ...past };
  const sides = { quotePrefix: quotePrefix ?? '', quoteSuffix: quoteSuffix ?? '' };
  return { id, text, ...sides, ...(quoteOverlap !== undefined && { quoteOverlap }) };
}
