/**
 * The default settings, and the internal buckets that the engine or the store treats specially. The member declares
 * all internal buckets in `main/base/formats/internal-buckets.ts`.
 */
import type { BucketName, BucketSettings } from './types.ts';

export const DEFAULT_SETTINGS: BucketSettings = {
  n: 3,
  r: 'quorum',
  w: 'quorum',
  sloppy: false,
  resolution: 'siblings',
  historyVersions: 10,
  historyDays: 30,
};

/** The product's own buckets are sloppy, so that its features work with whichever devices are online. */
export const INTERNAL_SETTINGS: BucketSettings = { ...DEFAULT_SETTINGS, sloppy: true };

/** The prefix of the product's own buckets, in this and every later release. */
export const INTERNAL_PREFIX = '.ringleaf-';
/** The prefix of the empty buckets whose settings record the levels of the team and its members. */
export const LEVEL_BUCKETS = '.ringleaf-level-';
/** Prefix of the buckets whose settings say whether an empty folder exists. Editors may change them. */
export const FOLDER_BUCKETS = 'Ringleaf: folder ';

/** File parts are in an ordinary bucket, so every release stores and repairs them. Clients see only whole files. */
export const PARTS_BUCKET = '.ringleaf-file-parts';
export const COLUMNS_BUCKET = '.ringleaf-columns';
export const COUNTS_BUCKET = '.ringleaf-counts';
export const IDS_BUCKET = '.ringleaf-ids';
export const MOVES_BUCKET = '.ringleaf-moves';
export const TRASH_BUCKET = '.ringleaf-trash';

/** The buckets that consist mostly of tombstones. A device lists its own live keys of them with `liveOnly`. */
export const LIVE_INDEXED_BUCKETS: ReadonlySet<BucketName> = new Set([COUNTS_BUCKET, TRASH_BUCKET]);

/** The records of these buckets embed contexts, at 20 bytes for each boot. All members own them, so none is forwarded. */
export const WITH_CONTEXTS: readonly BucketName[] = [IDS_BUCKET, MOVES_BUCKET, TRASH_BUCKET];

/**
 * The objects that emptying the Trash needs even on a full disk: its markers, the notes on files, and the deletions of
 * parts.
 */
export const CLEANUP_BYTES_MAX: ReadonlyMap<string, number> = new Map([
  [TRASH_BUCKET, Infinity],
  [PARTS_BUCKET, 4 * 1024],
]);

/** Release 0.3 set up these buckets with a majority of all devices as their `w`. */
export const LEGACY_MAJORITY_BUCKETS: ReadonlySet<BucketName> = new Set([COLUMNS_BUCKET, COUNTS_BUCKET]);

/** The content type of the deletion that a move leaves. It lets a list tell moved keys from deleted ones. */
export const MOVED_TYPE = 'application/x.ringleaf-moved';

/** Lists, events and counts omit the product's own buckets. */
export function isInternalBucket(bucket: BucketName): boolean {
  return bucket.startsWith(INTERNAL_PREFIX);
}
