/** Emptying the Trash, and the report on what takes the space. */
import type { KeyName, KeyPage } from './records.ts';

export interface TrashCalls {
  /** Counts what `emptyTrash` would remove. */
  trashContents: (params: TrashScope) => TrashContents;
  /** Lists deleted records by key, including those whose key another record has taken. A page may be empty. */
  trashItems: (params: {
    readonly bucket: string;
    /** Lists only the records that were deleted at this key. */
    readonly key?: string;
    readonly after?: string;
    /** The number of keys to scan. */
    readonly limit?: number;
  }) => TrashPage;
  /** The buckets whose deleted keys form a bucket's Trash: itself, and those that have moved into it. Default: all. */
  trashBuckets: (params: { readonly bucket?: string }) => { readonly buckets: readonly string[] };
  /**
   * Removes deleted records and their versions for good. Returns once this device has stored the request; `emptying`
   * reports the progress.
   */
  emptyTrash: (
    params: TrashScope & {
      /** The `token` of `trashContents`. The call fails with `CHANGED_MEANWHILE` if the contents differ. */
      readonly ifUnchanged?: string;
    },
  ) => TrashGaps & { readonly emptied: TrashAmount; readonly emptying: Emptying | null };
  /** `null` if no emptying is in progress. */
  emptying: (params: Record<string, never>) => { readonly emptying: Emptying | null };
  /** Measures this device's data folder and the team's files. Lists every key, so it may take a while. */
  space: (params: Record<string, never>) => SpaceReport;
}

/** The whole Trash, one bucket's, one deleted key's, or with `version` one record. */
export interface TrashScope {
  readonly bucket?: string;
  /** Needs `bucket`. */
  readonly key?: string;
  /** The `version` of a listed record. Needs `key`. */
  readonly version?: string;
}

export interface TrashRow {
  readonly key: string;
  /** The time of the deletion. With `replaced`, the last time at which the record is known to have existed. */
  readonly writtenAt: string;
  /** The member that deleted the record. Absent with `replaced`. */
  readonly writtenBy?: string;
  /** The bucket's rule of expiry deleted the record. */
  readonly expired?: true;
  /** Another record has taken the key. */
  readonly replaced?: true;
  /** Names the record in `undelete` and `emptyTrash`. Absent if the key alone does. */
  readonly version?: string;
}

export interface TrashPage extends Omit<KeyPage, 'keys'> {
  readonly items: readonly TrashRow[];
  /** The number of keys scanned, deleted or not. */
  readonly scanned: number;
}

export interface TrashAmount {
  readonly items: number;
  /** The size of one copy of all versions. Parts that versions share count once. */
  readonly bytes: number;
}

/** Marks an amount that may lack the deletions on offline devices. */
export type TrashGaps = Pick<KeyPage, 'partial' | 'maybeStale' | 'away'>;

export interface TrashContents extends TrashAmount, TrashGaps {
  /** Changes whenever an item enters or leaves this part of the Trash. */
  readonly token: string;
}

export interface NamedMember {
  readonly member: string;
  readonly name: string;
}

/** All emptyings whose space is not free yet. */
export interface Emptying extends TrashAmount {
  /** The offline devices that are needed, or else those that have not confirmed. Empty while the parts are deleted. */
  readonly waitingFor: readonly NamedMember[];
}

export interface SpaceReport {
  readonly device: DeviceSpace;
  /** Largest first. Buckets without files and with an empty Trash are omitted. */
  readonly folders: readonly FolderSpace[];
  /** The 20 current files that are largest, largest first. */
  readonly largest: readonly (KeyName & { readonly bytes: number })[];
  /** Offline devices may hold keys or versions that are not counted. */
  readonly maybeStale?: true;
}

/** Bytes on this device's disk. */
export interface DeviceSpace {
  /** The database: notes, records, their versions and indexes. */
  readonly records: number;
  /** This device's share of the team's files. */
  readonly fileParts: number;
  /** Copies of the files that were opened or are kept on this device. */
  readonly localCopies: number;
  readonly searchIndex: number;
  /** Stores that were set aside. */
  readonly archives: number;
  /** `null` if the system does not report it. */
  readonly free: number | null;
}

/** The size of one copy, in bytes. A part that several versions use counts once, in the first of these that applies. */
export interface FolderSpace {
  readonly bucket: string;
  readonly current: number;
  readonly earlier: number;
  readonly trash: number;
  readonly trashItems: number;
}
