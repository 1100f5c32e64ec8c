/** Long operations. A job runs in the member, continues after a restart, and can be undone for seven days. */
import type { ApiErrorBody, ErrorCode } from './error-code.ts';
import type { FolderExport } from './exchange/exports.ts';
import type { FileImport } from './exchange/imports.ts';
import type { Phrase } from './phrase.ts';
import type { KeyName } from './data/records.ts';
import type { BackupRestoreDetails, RestoreDetails } from './data/restore-reports.ts';
import type { SheetDetails } from './exchange/sheet-report.ts';
import type { ChoiceRename } from './data/tables.ts';
import type { TeamCopy } from './team/teams.ts';

export interface JobCalls {
  /** Renames choices in the column, its records, and the filters, formulas and reminders that name them, all at once. */
  renameChoices: (params: {
    readonly bucket: string;
    readonly field: string;
    readonly renames: readonly ChoiceRename[];
  }) => Job;
  /**
   * Starts copying a table or top-level folder, with its columns, views and settings, to a new one. Without `title`, the
   * copy is numbered: `Stock 2`.
   */
  duplicateFolder: (params: { readonly bucket: string; readonly title?: string }) => Job;
  /** Lists the running and the latest moves and deletions, newest first. With `all`, lists every job of every kind. */
  jobs: (params: { readonly all?: boolean }) => { readonly jobs: readonly Job[] };
  /** Returns a job as it is now. With `wait`, it first waits up to half a second for the job to end. */
  job: (params: { readonly id: string; readonly wait?: boolean }) => Job;
  /** Returns when the job has ended. */
  awaitJob: (params: { readonly id: string }) => Job;
  /** Starts no further key. Links to the keys that have moved are still rewritten. Returns when the job has ended. */
  stopJob: (params: { readonly id: string }) => Job;
  /**
   * Stops a job, and starts reverting it. For a move, a deletion or a rename of choices, it returns a new job.
   * Any other job becomes `undoing`, then `undone`.
   */
  undoJob: (params: { readonly id: string }) => Job;
}

export interface MoveItem {
  readonly from: KeyName;
  readonly to: KeyName;
  /** The keys are prefixes. An empty prefix is the whole bucket. */
  readonly folder?: boolean;
}

export interface DeletionItem extends KeyName {
  /** The key is a prefix. An empty prefix is the whole bucket. */
  readonly folder?: boolean;
}

export type JobRequest =
  | { readonly kind: 'move'; readonly items: readonly MoveItem[] }
  | { readonly kind: 'deletion' | 'undeletion'; readonly items: readonly DeletionItem[] };

/** The kind and target of a job. `items` are the keys and folders that it works on. */
export type JobSubject =
  | JobRequest
  | { readonly kind: 'restore'; readonly items: readonly DeletionItem[]; readonly details: RestoreDetails }
  | { readonly kind: 'backup-restore'; readonly items: readonly DeletionItem[]; readonly details: BackupRestoreDetails }
  | { readonly kind: 'import'; readonly items: readonly DeletionItem[]; readonly details: FileImport }
  | { readonly kind: 'sheet-import'; readonly items: readonly DeletionItem[]; readonly details: SheetDetails }
  | {
      readonly kind: 'table-change';
      readonly items: readonly DeletionItem[];
      /**
       * `changed` is the number of records that were written or deleted. Of these, `hereOnly` reached fewer devices than
       * their quorum, and `conflicted` kept a concurrent version.
       */
      readonly details: { readonly changed: number; readonly hereOnly: number; readonly conflicted: number };
    }
  | {
      readonly kind: 'choice-rename';
      readonly items: readonly DeletionItem[];
      /** `changed` is the number of records that were rewritten. */
      readonly details: { readonly field: string; readonly renames: readonly ChoiceRename[]; readonly changed: number };
    }
  | {
      readonly kind: 'keep-both';
      readonly items: readonly DeletionItem[];
      /** `keys` are the new keys of the other versions. */
      readonly details: { readonly keys: readonly string[] };
    }
  | {
      readonly kind: 'duplicate';
      readonly items: readonly DeletionItem[];
      /** The bucket and the title of the copy. */
      readonly details: { readonly bucket: string; readonly title: string };
    }
  | { readonly kind: 'copy'; readonly items: readonly DeletionItem[]; readonly details: TeamCopy }
  | { readonly kind: 'export'; readonly items: readonly DeletionItem[]; readonly details: FolderExport };

/** An `open` job waits for its client. Moves and deletions are only ever `running`, `done` or `stopped`. */
export type JobState =
  | 'open'
  | 'previewing'
  | 'preview'
  | 'running'
  | 'done'
  | 'stopped'
  | 'failed'
  | 'undoing'
  | 'undone';

export type Job = JobSubject & {
  readonly id: string;
  readonly state: JobState;
  /** ISO 8601. */
  readonly startedAt: string;
  /** The keys that the job or its undo has processed. For a move: those that were moved, including attachments. */
  readonly done: number;
  /** 0 while the number is unknown. */
  readonly total: number;
  /** The notes and records whose links a move has rewritten. */
  readonly relinked: number;
  /** Some links may still name the old keys, because some notes could not be searched or written. */
  readonly linksIncomplete?: true;
  /** Attachments were not moved, because notes that could not be searched may link to them. */
  readonly attachmentsLeft?: true;
  /** The buckets without search that a move could not check for links, because they are too large to scan. */
  readonly unindexed?: readonly string[];
  /** The first keys that were left as they were: 1,000 of a move or deletion, otherwise 100. `failed` counts all. */
  readonly failures: readonly JobFailure[];
  readonly failed: number;
  /** Whether `undoJob` has anything to revert. */
  readonly canUndo: boolean;
  /**
   * After an undo: the keys that were not reverted, because later work has changed them or needs them. For a deletion:
   * the files that moved to the notes that link to them, which `done` and `total` omit.
   */
  readonly kept?: number;
  /** The cause of the state `failed`. */
  readonly error?: ApiErrorBody;
  /** The id of the job that this one reverts. */
  readonly undoes?: string;
  /** The id of the job that reverts this one. */
  readonly undoneBy?: string;
};

export interface JobFailure extends KeyName {
  readonly code: ErrorCode;
  readonly message: string;
  /** @internal The message in translatable form. */
  readonly phrase?: Phrase;
}
