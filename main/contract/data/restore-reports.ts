/** The progress and the results of restores, to a time and from a backup. */
import type { ApiErrorBody } from '../error-code.ts';
import type { ExpiryWarnings } from './expiry.ts';

export interface RestoreReport {
  readonly dryRun: boolean;
  readonly at: string;
  /** Keys written or deleted, or that a dry run would change. */
  readonly restored: number;
  readonly unchanged: number;
  /**
   * The first 1,000 keys that were skipped because they are in conflict, because they moved meanwhile, or because no
   * reachable device keeps their state at that time. `unknowns` counts all.
   */
  readonly unknown: readonly string[];
  readonly unknowns: number;
  /** The fields of the deleted columns that return. Absent if there are none. `undoAt` does not delete them again. */
  readonly columns?: readonly string[];
  /** Restore to this time to undo the operation. Absent if nothing was written. */
  readonly undoAt?: string;
  /**
   * The first 1,000 keys that `undoAt` does not revert, because they were dated later or deleted. `undoneApart` counts
   * all.
   */
  readonly undoApart?: readonly UndoneApart[];
  readonly undoneApart?: number;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
  /** The id of the job, which can be undone. Absent for a dry run. */
  readonly job?: string;
}

export interface UndoneApart {
  readonly key: string;
  /** The dot of the version before the restore; `null` if the key was deleted. */
  readonly version: string | null;
}

/** The effect that a restore would have on a key. */
export interface RestoreChange {
  readonly key: string;
  /**
   * `earlier`: set to an earlier value. `back`: undeleted. `deleted`: deleted, because the key did not exist at the
   * target time.
   */
  readonly becomes: 'earlier' | 'back' | 'deleted';
  /** The dot of the current version. */
  readonly was: string;
  /** The dot of the version at the target time, if there was one. */
  readonly then?: string;
}

/** The progress of a restore to a time, or of its preview. `unknown` and `skipped` name the first 20 keys. */
export interface RestoreDetails extends Pick<
  RestoreReport,
  'at' | 'restored' | 'unchanged' | 'unknown' | 'unknowns' | 'columns' | 'away'
> {
  readonly bucket: string;
  /** Keys that were written after the preview, or while the job was interrupted. `skips` counts all. */
  readonly skipped: readonly string[];
  readonly skips: number;
}

export interface ImportReport extends ExpiryWarnings {
  readonly dryRun: boolean;
  readonly lines: number;
  /** Siblings written, or that a dry run would write. */
  readonly written: number;
  /** Siblings that the team has already. */
  readonly present: number;
  /** Siblings skipped because they were replaced since the export. */
  readonly superseded: number;
  /** Replaced siblings that were written again, or that a dry run would write. Present with `bringBack`. */
  readonly broughtBack?: number;
  /**
   * Siblings of a last-write-wins bucket whose value was edited in the file. They are skipped and listed in `failed`.
   */
  readonly changed: number;
  /** Only in a dry run: the number of records that would change, if any, and the first 100 of them. */
  readonly records?: { readonly count: number; readonly first: readonly ImportedRecord[] };
  /** Buckets whose settings were imported, and buckets that kept their existing settings. */
  readonly settings: { readonly written: number; readonly kept: number };
  /** File quotas that only an admin may restore. Absent for a dry run. */
  readonly quotasSkipped?: number;
  /** The number of lines whose keys were skipped because their bucket is reserved, and the first 10 such buckets. */
  readonly reservedSkipped?: { readonly lines: number; readonly buckets: readonly string[] };
  /** The first 100 lines that failed completely or in part. */
  readonly failed: readonly { readonly line: number; readonly error: ApiErrorBody }[];
  readonly failures: number;
  /** Offline devices, if there are enough of them to have acknowledged newer writes among themselves. */
  readonly away?: readonly string[];
  /** The id of the job, which can be undone. Absent for a dry run. */
  readonly job?: string;
  /** The missing or damaged entries of a daily backup. If present, the last item of `failed` summarizes them. */
  readonly damage?: BackupDamage;
  /** Some links may still name former keys, because some notes could not be searched or written. */
  readonly linksIncomplete?: true;
}

export interface BackupDamage {
  /** The number of lost entries whose names are known. */
  readonly count: number;
  /** The first 100 of them. */
  readonly first: readonly LostEntry[];
  /** The lines could not be checked, so more may be lost, and a restored value may be altered. */
  readonly unverified?: boolean;
}

export interface LostEntry {
  readonly bucket: string;
  /** Absent for the bucket's settings. */
  readonly key?: string;
  /** `contents`: the stored contents of the file are missing or damaged. `damaged`: the entry's line is. */
  readonly reason: 'contents' | 'damaged';
}

export interface ImportedRecord {
  readonly bucket: string;
  readonly key: string;
  /** `earlier` and `back` are the overwritten and the undeleted records of `bringBack`. */
  readonly becomes: 'added' | 'changed' | 'renamed' | 'deleted' | 'earlier' | 'back';
  /** The present key of a record that is renamed. */
  readonly from?: { readonly bucket: string; readonly key: string };
}

export interface BackupRestoreDetails {
  readonly name: string;
  /** The counts so far. */
  readonly report: ImportReport;
  /** Only in the preview of an archived store's unsynced writes. `report` does not count these items. */
  readonly older?: OlderItems;
}

/** Items that the team lacks, but may have deleted permanently. */
export interface OlderItems {
  readonly count: number;
  /** The first 1,000 of them. */
  readonly first: readonly OlderItem[];
  /** Older siblings that the team has replaced. `bringBack` lists their items too. */
  readonly superseded: number;
}

export interface OlderItem {
  readonly bucket: string;
  /** Empty for a group. */
  readonly key: string;
  /** The item is a whole internal bucket. */
  readonly group?: 'columns' | 'comments' | 'expiry' | 'people' | 'titles';
  /** Absent for a group, and for a key that could not be compared. */
  readonly becomes?: ImportedRecord['becomes'];
}
