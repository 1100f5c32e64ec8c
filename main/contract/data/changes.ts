/** The change feed. */

export interface ChangeCalls {
  /** Lists the keys whose copy on this member changed after a cursor, in the order of its commits. */
  changes: (params: {
    /** Default: every bucket. */
    readonly bucket?: string;
    readonly prefix?: string;
    /** A cursor of this member, or `now`, the default. */
    readonly since?: string;
    /** An alias of `since`, which takes precedence. */
    readonly cursor?: string;
    /** An alias of `since`. Both other names take precedence. */
    readonly after?: string;
    readonly limit?: number;
    /** Accepts the changes of this member's share if it does not store every key. */
    readonly partial?: boolean;
  }) => ChangePage;
}

export interface Change {
  /** `dropped`: this member no longer stores the key, which may still exist. */
  readonly type: 'put' | 'delete' | 'conflict' | 'resolved' | 'dropped';
  readonly bucket: string;
  readonly key: string;
  /** Continues after this change. */
  readonly cursor: string;
}

export interface ChangePage {
  readonly changes: readonly Change[];
  /** Continues after this page. It advances even if the page is empty. */
  readonly cursor: string;
  readonly more: boolean;
  /** The request accepted a share, and this member does not store every selected key. */
  readonly partial?: true;
  /** This member was removed, and receives no further changes. */
  readonly maybeStale?: true;
}
