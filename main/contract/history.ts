/** Earlier versions of a key, and restoring a bucket to an earlier time. */
import type { ApiErrorBody } from './error-code.ts';
import type { KeyName, ReadOptions, Reply, Sibling, WriteResult, ReadResult, RecordCalls } from './records.ts';

export interface HistoryCalls {
  /** Also of a deleted key. `r`: as of a read. */
  history: (params: KeyName & Pick<ReadOptions, 'r' | 'timeoutMs'> & { readonly withOlder?: boolean }) => HistoryResult;
  /** Writes what the bucket held at that time (ISO 8601) over what it holds now. */
  restoreBucket: (params: {
    readonly bucket: string;
    readonly at: string;
    readonly prefix?: string;
    readonly dryRun?: boolean;
  }) => RestoreReport;
  /** The same in steps: the next keys of the bucket, or `only` these. */
  restorePart: (params: {
    readonly bucket: string;
    readonly at: string;
    readonly dryRun: boolean;
    readonly after?: string;
    readonly only?: readonly string[];
  }) => RestorePart;
  /** Writes again what was there before. Answers the keys that stay, because somebody has written to them since. */
  undoRestore: (params: { readonly bucket: string; readonly restored: readonly RestoredKey[] }) => {
    readonly left: readonly string[];
  };
  /** Reads and deletes a record, with the offline fallback. `replaced` is absent if only `seen` was deleted. */
  deleteRecord: (
    params: KeyName & {
      /** The versions that the user saw. Later versions by others survive. */
      readonly seen?: { readonly context: string; readonly dots: readonly string[] };
      /** The context of the client's own last write to the key, which is deleted too. */
      readonly ownContext?: string;
    },
  ) => { readonly write: WriteResult; readonly replaced?: ReadResult };
  /** Restores the last value of a deleted key and its attachments. `undeleted` is empty if the key is not deleted. */
  undelete: (params: KeyName) => {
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
}

export interface HistoryResult {
  /** Covers the current siblings: put an old value with it, and it replaces them. */
  readonly context: string;
  /** Retained earlier versions, newest first; the current siblings are not among them. */
  readonly versions: readonly Sibling[];
  readonly replies: readonly Reply[];
  /** Present when there may be more: replicas that did not answer, or more than an answer holds. */
  readonly partial?: { readonly silent: readonly string[]; readonly cut: boolean };
  /** What the current version has replaced is on devices that did not answer: the newest one here may be older than that. */
  readonly gap?: true;
  /** As of a read. */
  readonly maybeStale?: true;
  readonly away?: readonly string[];
  /** The versions from which a member merged the current one without asking anybody. `context` covers them, and not the merge. */
  readonly merge?: {
    readonly versions: readonly Sibling[];
    readonly base: Sibling;
    readonly baseIsOld?: true;
    readonly context: string;
  };
}

export interface RestoreReport {
  readonly dryRun: boolean;
  readonly at: string;
  /** Keys written (with `dryRun`: that would be), deletions included. */
  readonly restored: number;
  readonly unchanged: number;
  /** Keys whose state then is no longer kept: left as they are; the first 1,000 of them. */
  readonly unknown: readonly string[];
  /** All of them. */
  readonly unknowns: number;
  /** Going back to this time takes back what was written. Absent where nothing was. */
  readonly undoAt?: string;
  /** Keys that it does not take back, because they were dated later or deleted; the first 1,000 of them. */
  readonly undoApart?: readonly UndoneApart[];
  /** All of them. */
  readonly undoneApart?: number;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
}

export interface UndoneApart {
  readonly key: string;
  /** The dot of what was there before; `null`: it was deleted. */
  readonly version: string | null;
}

/** A key that went back, and what takes that back. */
export interface RestoredKey {
  readonly key: string;
  /** `earlier`: to another value. `back`: it was deleted. `deleted`: it did not exist then. */
  readonly becomes: 'earlier' | 'back' | 'deleted';
  /** Covers what is there since. */
  readonly context: string;
  /** The dot of what was there before. */
  readonly was: string;
  /** The dot of the version that is brought back; absent where there was none. */
  readonly then?: string;
}

export interface RestorePart {
  readonly changed: readonly RestoredKey[];
  readonly unchanged: number;
  /** Keys whose state then is no longer kept: left as they are. */
  readonly unknown: readonly string[];
  /** Why it broke off after it had changed some: the same call again goes on. */
  readonly fault?: ApiErrorBody;
  /** Hand back as `after`. Absent at the end, and where it broke off. */
  readonly next?: string;
  /** Devices that are away, and so many that they may have acknowledged later writes among themselves. */
  readonly away?: readonly string[];
}

/** Deleting the key with `context` undoes the undelete. */
export interface UndeletedKey extends KeyName {
  readonly context: string;
}
