/** The properties of a top-level folder. Moves, duplicates, backups and restores read this table. */
import { COLUMNS_BUCKET, isInternalBucket, PARTS_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { execute } from '../../base/engine/outcomes.ts';
import type { INTERNAL_BUCKETS, InternalBucketName } from '../../base/formats/internal-buckets.ts';
import { EXPIRY_BUCKET, ORDER_BUCKET, SEARCH_BUCKET, TITLES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { type FolderQuota, quotaKey } from '../files/folder-quota.ts';
import { copyPlaces, listPageKeys } from '../places/pages.ts';
import type { SearchSwitches } from '../search/switches.ts';
import { journalingTitle, revertTitles } from './restored-titles.ts';

export interface PropertyPorts {
  readonly engine: Engine;
  readonly quotas: Pick<FolderQuota, 'inherit'>;
  readonly switches: Pick<SearchSwitches, 'inherit'>;
}

/**
 * - `move`: keys move into a new bucket.
 * - `rename`: a whole bucket moves into an empty bucket. If that bucket is new, `move` applies first.
 * - `renameBack`: a rename that replaces the properties which an earlier rename has left in the target.
 */
type Operation = 'move' | 'rename' | 'renameBack' | 'duplicate';
type Copy = (ports: PropertyPorts, from: string, to: string, operation: Operation) => Promise<void>;

interface FolderProperty {
  /** `copy` runs before the first key arrives, and may be repeated. */
  readonly follows: 'nothing' | 'records' | (Readonly<Record<Operation, boolean>> & { readonly copy: Copy });
  /**
   * - `team`: only a team's backup has the property, among the keys of its internal bucket.
   * - `related`: a folder's backup has it too, in the field `related`.
   * - `alwaysRelated`: every backup has it in `related`, because none lists its internal bucket.
   * - `ownField`: the backup format has a field for it.
   */
  readonly backup: 'team' | 'related' | 'alwaysRelated' | 'ownField';
  /** The property's keys in its internal bucket. The default is one key, the folder's bucket name. */
  readonly keys?: (engine: Engine, folder: string) => readonly string[] | Promise<readonly string[]>;
  /** Lets the undo of a restore revert the property. */
  readonly undo?: { readonly record: typeof journalingTitle; readonly revert: typeof revertTitles };
}

/** A new internal bucket fails to compile until it is listed here or has an entry in the table. */
type WithoutProperty =
  | 'comments'
  | 'counts'
  | 'folder-moves'
  | 'ids'
  | 'imports'
  | 'moves'
  | 'people'
  | 'team'
  | 'trash';
/** A restore skips a related key unless its bucket has `inBucketBackup`. */
type Restorable<Name extends InternalBucketName> = FolderProperty & {
  readonly backup: (typeof INTERNAL_BUCKETS)[Name]['inBucketBackup'] extends true ? unknown : 'team';
};
type Stored = { readonly [Name in Exclude<InternalBucketName, `.ringleaf-${WithoutProperty}`>]: Restorable<Name> };

const copyQuota: Copy = ({ quotas }, from, to, operation) => quotas.inherit(from, to, operation === 'renameBack');
const copySearch: Copy = ({ switches }, from, to) => switches.inherit(from, to);
const copyOrder: Copy = ({ engine }, from, to) => copyPlaces(engine, from, to);
const copySettings: Copy = async ({ engine }, from, bucket, operation) => {
  const settings = engine.bucketSettings(from);
  if (operation !== 'renameBack')
    await execute(engine, { kind: 'import-bucket', bucket, settings, dryRun: false }, 'bucket-imported');
  else if (engine.bucketsWithSettings().some((one) => one.bucket === from))
    await execute(engine, { kind: 'set-bucket', bucket, settings }, 'settings');
};

/** Keyed by the internal bucket that stores the property. */
export const FOLDER_PROPERTIES: Stored & { readonly settings: FolderProperty } = {
  // Columns depend on which records arrive, so each job plans and undoes them with its keys.
  [COLUMNS_BUCKET]: { follows: 'records', backup: 'ownField' },
  [EXPIRY_BUCKET]: { follows: 'nothing', backup: 'team' },
  // The rows of a duplicate are other records, which its import places.
  [ORDER_BUCKET]: {
    follows: { move: true, rename: true, renameBack: true, duplicate: false, copy: copyOrder },
    backup: 'related',
    keys: listPageKeys,
  },
  [PARTS_BUCKET]: {
    follows: { move: false, rename: true, renameBack: true, duplicate: false, copy: copyQuota },
    backup: 'alwaysRelated',
    keys: (_, folder) => [quotaKey(folder)],
  },
  [TITLES_BUCKET]: { follows: 'nothing', backup: 'related', undo: { record: journalingTitle, revert: revertTitles } },
  [SEARCH_BUCKET]: {
    follows: { move: true, rename: false, renameBack: true, duplicate: true, copy: copySearch },
    backup: 'related',
  },
  // Settings come last: a bucket that has them is no longer new, so a retry would skip the other properties.
  settings: {
    follows: { move: true, rename: false, renameBack: true, duplicate: true, copy: copySettings },
    backup: 'ownField',
  },
};

export const copyProperties: Copy = async (ports, from, to, operation) => {
  for (const { follows } of Object.values(FOLDER_PROPERTIES))
    if (typeof follows === 'object' && follows[operation]) await follows.copy(ports, from, to, operation);
};

/** The property that an internal bucket stores. */
export function propertyIn(bucket: string): FolderProperty | undefined {
  const properties: Readonly<Record<string, FolderProperty>> = FOLDER_PROPERTIES;
  return isInternalBucket(bucket) ? properties[bucket] : undefined;
}
