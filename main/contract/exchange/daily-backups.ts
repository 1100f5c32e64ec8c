/** Backups that this device writes each day into a folder. */
import type { ImportReport } from '../data/restore-reports.ts';
import type { ApiErrorBody } from '../error-code.ts';

export interface DailyBackupCalls {
  backups: (params: Record<string, never>) => BackupState;
  /** Sets up daily backups, or changes them. An omitted parameter keeps its value. A running backup is cancelled. */
  setBackups: (params: {
    /** The absolute path of a folder, which is created if its parent exists. It is required the first time. */
    readonly dir?: string;
    /** The number of backups to keep, from 1 to 1,000; 30 at first. */
    readonly keep?: number;
    /**
     * Encrypts the backups in the age format. `null` chooses unencrypted backups. With `needsChoice`, a new `dir`
     * requires one of the two.
     */
    readonly passphrase?: string | null;
  }) => BackupState;
  /** Switches daily backups off. Existing backups stay. */
  stopBackups: (params: Record<string, never>) => BackupState;
  /** Deletes or keeps the state's `plainSets`. A running backup is cancelled. */
  answerPlainBackups: (params: { readonly action: 'delete' | 'keep' }) => BackupState;
  /** Writes a backup, and returns when it is verified or has failed. A failure is reported in `error`. */
  runBackup: (params: {
    /** Returns after this time at the latest, while the backup continues. */
    readonly waitMs?: number;
  }) => BackupState;
  /** Lists the backups of all devices and teams in a folder, newest first. `dir` defaults to the backup folder. */
  listBackups: (params: { readonly dir?: string }) => { readonly backups: readonly ListedBackup[] };
  /** Imports a backup with the contents of its files. `file` is its absolute path. */
  restoreBackup: (params: {
    readonly file: string;
    readonly passphrase?: string;
    /** Restores the intact lines of a damaged backup, which is otherwise refused. */
    readonly salvage?: boolean;
    readonly dryRun?: boolean;
    readonly bringBack?: boolean;
    /** Stores the writes on the reachable devices if no quorum answers. */
    readonly fallback?: boolean;
  }) => ImportReport;
}

export interface BackupState {
  /** `null` while backups are off. */
  readonly dir: string | null;
  readonly keep: number;
  readonly encrypted: boolean;
  /** The data folder is encrypted, and nobody has chosen whether its backups are. */
  readonly needsChoice?: true;
  /** The folders of earlier unencrypted backups, from the first verified encrypted one until `answerPlainBackups`. */
  readonly plainSets?: readonly string[];
  /** The newest verified backup in `dir`. */
  readonly last: LastBackup | null;
  /** Present during a run, with the number of keys written so far. */
  readonly running?: { readonly keys: number };
  /** Present from a failure until the next success, also across restarts. */
  readonly error?: ApiErrorBody;
}

interface BackupFacts {
  /** When the backup began, in ISO 8601. */
  readonly at: string;
  /** An absolute path. */
  readonly file: string;
  /** The size of `file`, which excludes the contents of files. */
  readonly bytes: number;
  /** The backup was read back and compared when it was written. */
  readonly verified: boolean;
  /** False if later writes or the contents of files may be missing. */
  readonly complete: boolean;
}

export interface LastBackup extends BackupFacts {
  /** Present if later writes may be missing, with the ids of the offline members that may have them. */
  readonly away?: readonly string[];
  /** The ids of the offline members that had signed off. The backup lacks anything that they have written since. */
  readonly signedOff?: readonly string[];
  /** The number of files whose contents neither a reachable device nor the backup folder has. */
  readonly withoutContents?: number;
}

export interface ListedBackup extends BackupFacts {
  readonly encrypted: boolean;
  /** The team's name; `null` if the backup is encrypted. */
  readonly team: string | null;
  /** The name of the device that wrote the backup; `null` if the backup is encrypted. */
  readonly device: string | null;
}

/** The last run failed, there is no backup for 4 days, or there is no complete one for 7 days. */
export type BackupProblem = 'failed' | 'old' | 'incomplete';

export interface BackupSummary {
  /** The time of the last verified backup in ISO 8601; `null` before the first. */
  readonly at: string | null;
  readonly isRunning: boolean;
  /** The open question: `needsChoice` or `plainSets` of the backups' state. */
  readonly question?: 'encryption' | 'plainSets';
  readonly problem?: BackupProblem;
  /** The entry of `warnings` that describes the problem. */
  readonly warning?: string;
}
