/** Links, tags and times of last change. They come from the search indexes of the keys' owners. */
import type { DeletionItem } from '../jobs.ts';
import type { KeyName, KeyRow, Unindexed } from './records.ts';

export interface LinkCalls {
  /** @throws `NOT_FOUND` */
  links: (params: KeyName) => KeyLinks;
  /** Lists the other rows whose link columns name one of these keys, or a key in one of these folders. */
  linkingRows: (params: { readonly items: readonly DeletionItem[] }) => Indexed & { readonly rows: readonly KeyName[] };
  /** Finds the key that each target leads to when it is written in `note`. The note need not exist. */
  resolveLinks: (params: {
    readonly note: KeyName;
    readonly targets: readonly WrittenTarget[];
    /** Also finds keys that were deleted or moved away. */
    readonly deleted?: boolean;
  }) => Unindexed & {
    /** In the order of `targets`; `null` for a web address and for a target that does not exist. */
    readonly resolved: readonly (ResolvedLink | null)[];
    /** The positions of the targets that are `null` because several rows have their title. */
    readonly ambiguous?: readonly number[];
    readonly complete: boolean;
    /** A target may exist on devices that did not answer. */
    readonly partial?: true;
  };
  /** Lists the tags of notes, sorted by name. */
  tags: (params: { readonly bucket?: string }) => Indexed & { readonly tags: readonly TagCount[] };
  /** Lists the notes with a tag or with one nested in it, most recently changed first. Case and a leading `#` are ignored. */
  tagged: (params: TitleRange & { readonly tag: string }) => TitlePage;
  /** Lists keys, most recently changed first. */
  titles: (params: TitleRange & { readonly order?: 'changed' }) => TitlePage;
}

/** A link's target as it is written, without `|words`. */
export interface WrittenTarget {
  /** `[[name]]` or `[words](address)`. */
  readonly kind: 'name' | 'address';
  readonly target: string;
}

export interface ResolvedLink extends KeyName {
  /** The text after the `#`: a heading, or `^` and a block id. Empty if there is none. */
  readonly fragment: string;
}

/** Backlinks may be missing if the answer is `partial` or not `complete`. */
export interface KeyLinks extends Indexed {
  /** In the order of the text, each once. Web and mail addresses are left out. `to` is `null` for a missing key. */
  readonly links: readonly { readonly target: string; readonly embed: boolean; readonly to: KeyName | null }[];
  /** The other notes and records that link to the key, in a text or by a link column. */
  readonly backlinks: readonly KeyName[];
  /** Without `#`. */
  readonly tags: readonly string[];
}

export interface Indexed extends Unindexed {
  /** False while the index is catching up. */
  readonly complete: boolean;
  /** Results may be missing, because no owner answered for some keys, or a linked record is still syncing. */
  readonly partial?: true;
  /** This member was removed, and knows only what it stored until then. */
  readonly maybeStale?: true;
}

export interface TagCount {
  /** Without `#`. */
  readonly tag: string;
  /** The number of notes with exactly this tag. */
  readonly count: number;
}

export interface TitleRange {
  /** Defaults to all buckets. */
  readonly bucket?: string;
  readonly prefix?: string;
  /** 100 by default, at most 1,000. */
  readonly limit?: number;
  readonly after?: string;
}

export interface TitlePage extends Indexed {
  readonly keys: readonly (KeyRow & KeyName)[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
}
