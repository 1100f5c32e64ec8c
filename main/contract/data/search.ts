/** Full-text search. */
import type { Unindexed } from './records.ts';

export interface SearchCalls {
  /** Searches the team's records. Each word of `q` must be a prefix of a word in a name, text or field. A permanent id finds its record alone. */
  search: (params: {
    /** The words to find, or a permanent id. */
    readonly q: string;
    /** Also finds the middle and end of a word, other spellings and one slip. These hits follow the exact ones. */
    readonly loose?: boolean;
    readonly bucket?: string;
    /** A key prefix that ends with a slash. */
    readonly folder?: string;
    /** 20 by default, at most 100. */
    readonly limit?: number;
    readonly after?: string;
  }) => SearchPage;
}

export interface SearchHit {
  readonly bucket: string;
  readonly key: string;
  readonly contentType: string;
  readonly where: 'name' | 'text' | 'field' | 'id' | 'comment';
  /** The comment's id, if `where` is `comment`. */
  readonly comment?: string;
  /** Present if `where` is `field`. */
  readonly field?: string;
  /** The matching line or id, or the first line if the name matched. */
  readonly snippet: string;
  /** Present if the hit is only a loose one: the matching words of the key or snippet, as they are written. */
  readonly matched?: readonly string[];
  /** ISO 8601, by the writer's clock. */
  readonly writtenAt: string;
}

export interface SearchPage extends Unindexed {
  /** Name matches come first, and whole words before prefixes. */
  readonly hits: readonly SearchHit[];
  /** Pass as `after` to get the next page. Absent on the last page. */
  readonly next?: string;
  /** False if hits may be missing, because the index is being built or the answer is `cut`. */
  readonly complete: boolean;
  /** True if the index is up to date, but a loose word occurs in too many different words to look up all of them. A longer word helps. */
  readonly cut?: boolean;
  /** Hits may be missing, because no owner answered for some keys. */
  readonly partial?: true;
  /** This member was removed, and knows only what it stored until then. */
  readonly maybeStale?: true;
}
