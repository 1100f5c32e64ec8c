/** A person's inbox: comments that mention or answer them, and notices about records. */
import type { RecordComment } from './comments.ts';
import type { KeyName, Unindexed } from '../data/records.ts';
import type { ColumnSpec } from '../data/tables.ts';

export interface InboxCalls {
  /** Lists the inbox of this device's user. The event `inbox` reports changes. */
  inbox: (params: {
    /** Omits what has been read. */
    readonly unread?: boolean;
    /** Also lists and counts notices. */
    readonly notices?: boolean;
    /** Lists and counts a person's consecutive merges as one notice. For the window. Not in HTTP. */
    readonly fold?: boolean;
    /** Also lists and counts double bookings. */
    readonly clashes?: boolean;
    /** 50 by default, at most 1,000. */
    readonly limit?: number;
  }) => InboxList;
  /** Marks up to 1,000 items as read on all of the user's devices. Ignores those that are not unread in the inbox. */
  markRead: (params: { readonly ids: readonly string[] }) => { readonly marked: number };
  /** Returns the unread items that this device has not yet notified of, and counts them as notified. */
  takeComments: (params: { readonly notices?: boolean }) => NewComments;
}

/** A comment, with the present key of its record. */
export interface InboxItem extends RecordComment, KeyName {
  readonly reason: 'mention' | 'reply';
  readonly isRead: boolean;
}

/** A write that concerns the user, with the present key of its record. */
export interface InboxNotice extends KeyName {
  readonly id: string;
  /** The user was put into a person column, mentioned in a text, or a merge dropped a change of theirs. */
  readonly reason: 'assigned' | 'mentioned' | 'overruled';
  readonly by: string;
  readonly at: string;
  /** The column's label, or the line of the mention. Empty for `overruled`. */
  readonly text: string;
  /** The dot of the overruled version in the record's history. Absent if that version was a deletion. */
  readonly version?: string;
  readonly isRead: boolean;
  /** @internal With `fold`, while the history has both values. */
  readonly choice?: MergeChoice;
  /** @internal With `fold`: the notices that are folded into this one. */
  readonly more?: readonly InboxNotice[];
}

/** A value that a merge took instead of the user's. Both are stored values, which the window formats. */
export interface MergeChoice {
  readonly chosen: unknown;
  readonly yours: unknown;
  /** Absent for the text of a checklist's item. */
  readonly label?: string;
  readonly column?: ColumnSpec;
}

/** A booking of the user's that overlaps another one of the same resource. It is listed while they overlap. */
export interface InboxClash extends KeyName {
  /** The id of the calendar view that marks the overlap. */
  readonly view: string;
  /** The booked resource. Absent if the resource is a linked record. */
  readonly resource?: string;
  /** The dates, as the row has them. */
  readonly start: string;
  readonly end?: string;
  /** One of the overlapping rows in the same bucket, and the people who booked it. */
  readonly other: {
    readonly key: string;
    readonly start: string;
    readonly end?: string;
    readonly by: readonly string[];
  };
}

export interface InboxList extends Unindexed {
  /** Unread items come first, and newer before older ones. */
  readonly items: readonly InboxItem[];
  /** Present on request, in the same order and with the same limit. */
  readonly notices?: readonly InboxNotice[];
  /** Present on request, earliest first and with the same limit. A clash counts as unread while it lasts. */
  readonly clashes?: readonly InboxClash[];
  /** Present with `clashes`. Their number without the limit. */
  readonly clashCount?: number;
  /** Counts up to 1,000. */
  readonly unread: number;
  /** False while the search index is being built. */
  readonly complete: boolean;
  /** Comments, notices or clashes may be missing, because no owner answered for some keys. */
  readonly partial?: true;
  /** This member was removed, and knows only what it stored until then. */
  readonly maybeStale?: true;
}

export interface NewComments {
  readonly count: number;
  /** The first three. */
  readonly items: readonly NotifiedComment[];
}

interface NotifiedComment extends Pick<InboxItem, 'id' | 'bucket' | 'key' | 'by' | 'text'> {
  /** Present if the item is a notice. Notices come before comments. */
  readonly notice?: InboxNotice['reason'];
  /** @internal */
  readonly choice?: MergeChoice;
  /** The number of notices that are folded into this one. */
  readonly moreCount?: number;
  /** The row's text in its title column. */
  readonly title?: string;
}
