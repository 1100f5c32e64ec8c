/** The buckets in which the product keeps its own replicated data. Set-up, access checks and backups read this table. */
import {
  COLUMNS_BUCKET,
  COUNTS_BUCKET,
  IDS_BUCKET,
  INTERNAL_SETTINGS,
  MOVES_BUCKET,
  PARTS_BUCKET,
  TRASH_BUCKET,
} from '../../../p2p/buckets.ts';
import type { BucketSettings } from '../../../p2p/index.ts';

export interface InternalBucket {
  readonly holds: string;
  /** The bucket's first settings. An administrator can change them. */
  readonly settings: BucketSettings;
  /** The access that the feature's own calls need for a change. With `null`, clients can neither read nor write. */
  readonly needs: 'editor' | 'admin' | null;
  /** The bucket's position in the backup of a team. */
  readonly teamBackup: 'first' | 'any' | 'last' | 'never';
  /** The backup of one bucket includes the keys that concern it. */
  readonly inBucketBackup: boolean;
}

export const COMMENTS_BUCKET = '.ringleaf-comments';
export const EXPIRY_BUCKET = '.ringleaf-expiry';
export const FOLDER_MOVES_BUCKET = '.ringleaf-folder-moves';
export const IMPORTS_BUCKET = '.ringleaf-imports';
export const ORDER_BUCKET = '.ringleaf-order';
export const PEOPLE_BUCKET = '.ringleaf-people';
export const SEARCH_BUCKET = '.ringleaf-search';
export const TEAM_BUCKET = '.ringleaf-team';
export const TITLES_BUCKET = '.ringleaf-titles';

/** Every device has the bucket, so that its feature works offline. */
const EVERYWHERE: BucketSettings = { ...INTERNAL_SETTINGS, n: 'all', w: 2 };
const LOCAL_READS: BucketSettings = { ...EVERYWHERE, r: 1, historyVersions: 0 };
/** With `merging: 'people'`, members leave siblings alone instead of merging them as text. */
const REGISTERS: BucketSettings = { ...EVERYWHERE, merging: 'people' };

export const INTERNAL_BUCKETS = {
  [COLUMNS_BUCKET]: {
    holds: 'columns and views',
    settings: REGISTERS,
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  // Concurrent edits stay siblings, and without a history a deletion leaves no text. A restore needs the records first.
  [COMMENTS_BUCKET]: {
    holds: 'comments, and who has read them',
    settings: { ...LOCAL_READS, merging: 'people' },
    needs: 'editor',
    teamBackup: 'last',
    inBucketBackup: true,
  },
  [COUNTS_BUCKET]: {
    holds: 'the movements of counts',
    settings: { ...EVERYWHERE, historyVersions: 0, merging: 'auto' },
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: false,
  },
  [EXPIRY_BUCKET]: {
    holds: 'automatic deletion rules',
    settings: REGISTERS,
    needs: 'admin',
    teamBackup: 'any',
    inBucketBackup: false,
  },
  // A team that restores a backup must forward nothing.
  [FOLDER_MOVES_BUCKET]: {
    holds: 'where folders were moved to',
    settings: { ...LOCAL_READS, resolution: 'lww' },
    needs: 'editor',
    teamBackup: 'never',
    inBucketBackup: false,
  },
  [IDS_BUCKET]: {
    holds: 'where the records with permanent ids are',
    settings: { ...LOCAL_READS, resolution: 'lww' },
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  [IMPORTS_BUCKET]: {
    holds: 'what imports have written',
    settings: { ...EVERYWHERE, resolution: 'lww', historyVersions: 0 },
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: false,
  },
  // A restore needs the log to identify the records of later lines.
  [MOVES_BUCKET]: {
    holds: 'where keys were moved to',
    settings: { ...LOCAL_READS, merging: 'auto' },
    needs: 'editor',
    teamBackup: 'first',
    inBucketBackup: true,
  },
  [ORDER_BUCKET]: {
    holds: 'the order of rows',
    settings: { ...LOCAL_READS, resolution: 'lww' },
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  // A backup has the parts of each file before that file.
  [PARTS_BUCKET]: {
    holds: 'the parts of files',
    settings: { ...INTERNAL_SETTINGS, resolution: 'lww', historyVersions: 0 },
    needs: null,
    teamBackup: 'any',
    inBucketBackup: true,
  },
  [PEOPLE_BUCKET]: {
    holds: 'former names of people',
    settings: REGISTERS,
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  [SEARCH_BUCKET]: {
    holds: 'search settings',
    settings: REGISTERS,
    needs: 'admin',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  // A restore renames no team.
  [TEAM_BUCKET]: {
    holds: 'the team’s title',
    settings: REGISTERS,
    needs: 'admin',
    teamBackup: 'never',
    inBucketBackup: false,
  },
  // Without titles, folders show their bucket names.
  [TITLES_BUCKET]: {
    holds: 'titles of top-level folders',
    settings: REGISTERS,
    needs: 'editor',
    teamBackup: 'any',
    inBucketBackup: true,
  },
  [TRASH_BUCKET]: {
    holds: 'what was emptied from the Trash',
    settings: { ...LOCAL_READS, resolution: 'lww' },
    needs: null,
    teamBackup: 'never',
    inBucketBackup: false,
  },
} as const satisfies Record<string, InternalBucket>;

export type InternalBucketName = keyof typeof INTERNAL_BUCKETS;

const BY_NAME: ReadonlyMap<string, InternalBucket> = new Map(Object.entries(INTERNAL_BUCKETS));

/**
 * Returns `undefined` for a bucket that this release does not use, even if its name has the internal prefix. Users of
 * release 0.3 could store keys in such a bucket.
 */
export function internalBucket(name: string): InternalBucket | undefined {
  return BY_NAME.get(name);
}
