/** Earlier versions of a key, and restoring a bucket to an earlier time. */
import type { Job } from '../jobs.ts';
import type {
  Encoding,
  KeyName,
  ReadOptions,
  Reply,
  Sibling,
  WriteResult,
  ReadResult,
  RecordCalls,
} from './records.ts';
import type { RestoreChange, RestoreReport } from './restore-reports.ts';

export interface HistoryCalls {
  /** Lists a key's earlier versions, even if the key is deleted. */
  history: (
    params: KeyName &
      Pick<ReadOptions, 'r' | 'timeoutMs'> & {
        /** Adds the landmarks that are kept beyond the recent versions. */
        readonly withOlder?: boolean;
        /** Adds `current`, and the `parents` of each version. */
        readonly parents?: boolean;
        /** The `version` of a replaced record in the Trash. Lists that record's versions instead. */
        readonly version?: string;
      },
  ) => HistoryResult;
  /** Overwrites the bucket with its state at the time `at`. Returns when the job has ended. */
  restoreBucket: (params: {
    readonly bucket: string;
    /** ISO 8601, in local time if it has no zone. */
    readonly at: string;
    readonly prefix?: string;
    readonly dryRun?: boolean;
  }) => RestoreReport;
  /** Starts a job that finds what a restore of the bucket, or of `keys`, would change. Uses the offline fallback. */
  previewRestore: (params: { readonly bucket: string; readonly at: string; readonly keys?: readonly string[] }) => Job;
  /** Lists what a job in the state `preview` has found. */
  restoreChanges: (params: { readonly id: string }) => { readonly changes: readonly RestoreChange[] };
  /** Starts writing the changes of a preview. Keys that were written since the preview are skipped. */
  runRestore: (params: { readonly id: string }) => Job;
  /** Reads and deletes a record, with the offline fallback. `replaced` is absent if only `seen` was deleted. */
  deleteRecord: (
    params: KeyName & {
      /** The versions that the user saw. Later versions by others survive. */
      readonly seen?: { readonly context: string; readonly dots: readonly string[] };
      /** The context of the client's own last write to the key. The deletion also replaces that write. */
      readonly ownContext?: string;
      /** As in `startDeletion`. */
      readonly withPictures?: boolean;
    },
  ) => { readonly write: WriteResult; readonly replaced?: ReadResult };
  /**
   * Restores the last value of a deleted key and its attachments, with the offline fallback. `undeleted` is empty if
   * the key is not deleted. Fails with `NOT_FOUND` if no value is kept.
   */
  undelete: (
    params: KeyName & {
      /** The dot of the version to restore. If another record has the key now, this one gets a free key. */
      readonly version?: string;
    },
  ) => {
    readonly undeleted: readonly UndeletedKey[];
    /** Offline members that may have a newer value than the restored one. */
    readonly maybeNewerOn?: readonly string[];
  };
  /** Like `put`, and also undeletes the files that the value links to. */
  restoreVersion: (
    params: Parameters<RecordCalls['put']>[0] & {
      /** The decoded value, if it is text but not UTF-8. */
      readonly text?: string;
    },
  ) => { readonly write: WriteResult; readonly undeleted: readonly UndeletedKey[] };
  /**
   * Undoes a write that has replaced several siblings, with the offline fallback. They return with their authors and
   * times, and are not merged automatically. Fails with `CHANGED_MEANWHILE` if the written value has been replaced.
   */
  restoreConflict: (
    params: KeyName & {
      /** 24 random hex digits. A call with the same id continues the undo, and repeats no write. */
      readonly id: string;
      /** The context that the write has returned. */
      readonly context: string;
      /** The value that it wrote. */
      readonly result: VersionContent;
      /** The siblings' common ancestor. `unknown` if they are related, but no base was usable. */
      readonly base: ReplacedVersion | 'unknown' | 'none';
      /** The siblings from position `from` on, of `total`, with deletions last. Large ones take several calls, in order. */
      readonly versions: readonly ReplacedVersion[];
      readonly from: number;
      readonly total: number;
    },
  ) => Record<string, never>;
}

/** `null` is a deletion. */
type VersionContent = { readonly value: string; readonly encoding: Encoding; readonly contentType: string } | null;

interface ReplacedVersion {
  readonly content: VersionContent;
  /** Member id. */
  readonly writtenBy: string;
  /** Unix milliseconds. */
  readonly writtenAt: number;
}

export interface HistoryResult {
  /** Covers the current siblings, so a `put` with this context replaces them. */
  readonly context: string;
  /** Retained earlier versions, newest first; the current siblings are not among them. */
  readonly versions: readonly Sibling[];
  /** With `parents`: the current siblings, each as it was written. */
  readonly current?: readonly Sibling[];
  /** With `parents`: the renames and moves that brought the record to this key, newest first. */
  readonly moves?: readonly RecordMove[];
  readonly replies: readonly Reply[];
  /** Present if the list may be incomplete: some replicas did not reply, or the result was truncated. */
  readonly partial?: { readonly silent: readonly string[]; readonly cut: boolean };
  /** The current version's direct predecessor is only on devices that did not reply. */
  readonly gap?: true;
  /** Same meaning as in `ReadResult`. */
  readonly maybeStale?: true;
  readonly away?: readonly string[];
  readonly owners?: number;
  /** The inputs of the automatic merge that produced the current version. `context` covers them, but not the merge. */
  readonly merge?: {
    readonly versions: readonly Sibling[];
    readonly base: Sibling;
    readonly baseIsOld?: true;
    readonly context: string;
  };
}

export interface RecordMove {
  readonly from: KeyName;
  readonly to: KeyName;
  /** ISO 8601, by the clock of the device that wrote the move. */
  readonly at: string;
  /** The member who moved the record or its folder. Absent if unknown, or if Ringleaf chose the key. */
  readonly by?: string;
  readonly byName?: string;
  /** That device's current user name. */
  readonly byPerson?: string | null;
}

/** Deleting the key with `context` undoes the undelete. */
export interface UndeletedKey extends KeyName {
  readonly context: string;
  /** Only this device has the write so far. */
  readonly hereOnly?: true;
  /** The picture had gone to the Trash with a note, and a deletion of that note `withPictures` takes it again. */
  readonly withNote?: true;
}
