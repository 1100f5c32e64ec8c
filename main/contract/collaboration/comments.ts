/** Comments on notes, rows and files. They follow their record through moves. */
import type { KeyName } from '../data/records.ts';

export interface CommentCalls {
  /** Lists the comments on the record at a key. The event `comments` reports changes. */
  comments: (params: KeyName) => CommentThread;
  addComment: (params: NewComment) => ThreadComment;
  editComment: (params: CommentEdit) => RecordComment;
  /** Returns the deleted comment, which `restoreComment` accepts. */
  deleteComment: (params: CommentName) => RecordComment;
  /** Reverts `deleteComment`. Repeating the call changes nothing. */
  restoreComment: (params: ThreadComment) => RecordComment;
  /** Resolves the thread that the comment begins or replies to. A reply that the user has not seen reopens it. */
  resolveComment: (params: CommentResolution) => ThreadStatus;
  /** Reopens the thread that the comment begins or replies to. */
  reopenComment: (params: CommentName) => ThreadStatus;
}

export interface CommentThread {
  /** False if the key has no value. */
  readonly found: boolean;
  /** Opaque names of the record that survive moves. A record that was created twice apart has several. */
  readonly origins: readonly string[];
  /** Oldest first, including the replies. */
  readonly comments: readonly ThreadComment[];
  /** This device was removed from the team. */
  readonly maybeStale?: true;
}

export interface CommentName {
  /** One of the record's permanent ids. */
  readonly record: string;
  /** 32 hex digits. */
  readonly id: string;
}

/**
 * The visible text around a quote, as in W3C's text quote selector. It tells the passage from others with the same
 * words. The member fills it in for a new comment whose quote occurs once.
 */
export interface QuoteContext {
  /** The text just before `quote`. */
  readonly quotePrefix?: string;
  /** The text just after `quote`. */
  readonly quoteSuffix?: string;
  /**
   * How many characters of the quote and its context another occurrence had too, without whitespace. 0 if there was
   * none. Without this field, only a passage with both whole sides is found.
   */
  readonly quoteOverlap?: number;
}

export interface CommentContent extends QuoteContext {
  /** Plain text. */
  readonly text: string;
  /** The author: a person, or the name of a device that has no user. */
  readonly by: string;
  /** ISO 8601. A comment is later than those that its author's device had, whatever the clocks say. */
  readonly at: string;
  /** The people who are notified. */
  readonly mentions: readonly string[];
  /** The passage that the comment is about. */
  readonly quote?: string;
  /** The latest edit. */
  readonly edited?: { readonly by: string; readonly at: string };
  /** The texts of concurrent edits. They stay until an edit replaces them. */
  readonly otherTexts?: readonly string[];
}

export interface RecordComment extends CommentName, CommentContent {}

export interface ThreadComment extends RecordComment {
  /** The id of the comment that begins the thread, if this is a reply. That comment may have been deleted. */
  readonly replyTo?: string;
  /** Present in each comment of a resolved thread. */
  readonly resolved?: Resolver;
}

export interface Resolver {
  readonly by: string;
  /** ISO 8601. */
  readonly at: string;
}

export interface CommentResolution extends CommentName {
  /** The ids of the replies that the user has seen. Default: all that this device has. */
  readonly seen?: readonly string[];
}

/** Names the comment that begins the thread. */
export interface ThreadStatus extends CommentName {
  /** Absent if the thread is open. */
  readonly resolved?: Resolver;
}

export interface NewComment extends KeyName, QuoteContext {
  readonly text: string;
  readonly mentions?: readonly string[];
  readonly quote?: string;
  /** The id of a comment on the same record. A reply to a reply joins its thread. */
  readonly replyTo?: string;
  /** Requests for one record with the same `writeId` make one comment. */
  readonly writeId?: string;
  /** One of the thread's `origins`. The request fails with `NOT_FOUND` if the key now holds another record. */
  readonly origin?: string;
}

export interface CommentEdit extends CommentName {
  readonly text: string;
  /** Default: unchanged. */
  readonly mentions?: readonly string[];
  /** The `text` and `otherTexts` that the user has seen. Any other text stays in `otherTexts`. Default: all. */
  readonly replaces?: readonly string[];
}
