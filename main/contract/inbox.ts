/** The comments that concern one person: their mentions, and later comments in threads where they wrote. */
import type { RecordComment } from './comments.ts';
import type { KeyName } from './records.ts';

export interface InboxCalls {
  /** Lists the inbox of this device's user. The event `inbox` reports changes. */
  inbox: (params: {
    /** Omits what has been read. */
    readonly unread?: boolean;
    /** 50 by default, at most 1,000. */
    readonly limit?: number;
  }) => InboxList;
  /** Marks up to 1,000 comments as read on all of the user's devices. Ignores those that are not unread in the inbox. */
  markRead: (params: { readonly ids: readonly string[] }) => { readonly marked: number };
  /** Returns the unread items that this device has not yet notified of, and counts them as notified. */
  takeComments: (params: Record<string, never>) => NewComments;
}

/** A comment, with the present key of its record. */
export interface InboxItem extends RecordComment, KeyName {
  readonly reason: 'mention' | 'reply';
  readonly isRead: boolean;
}

export interface InboxList {
  /** Unread items come first, and newer before older ones. */
  readonly items: readonly InboxItem[];
  /** Counts up to 1,000. */
  readonly unread: number;
  /** False while the search index is being built. */
  readonly complete: boolean;
}

export interface NewComments {
  readonly count: number;
  /** The first three. */
  readonly items: readonly NotifiedComment[];
}

interface NotifiedComment extends Pick<InboxItem, 'id' | 'bucket' | 'key' | 'by' | 'text'> {
  /** The row's text in its title column. */
  readonly title?: string;
}
