/** The result of bringing a bucket back to an earlier time. */
import type { ApiErrorBody } from './error-code.ts';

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
