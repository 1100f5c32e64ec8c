/** Moving, duplicating and deleting keys and folders. Such a job runs in the member and survives a restart. */
import type { ErrorCode } from './error-code.ts';
import type { Phrase } from './phrase.ts';
import type { KeyName } from './records.ts';

export interface MoveCalls {
  /** Like `startMove`, but for one item, and returns when the job has ended. */
  move: (params: MoveItem) => MoveReport;
  /**
   * Moves keys with their attachments, and rewrites the links to them. A single key that is missing, or whose new name
   * is taken, fails the call with `NOT_FOUND` or `KEY_EXISTS`. With several keys, each is one of the job's `failures`.
   */
  startMove: (params: { readonly items: readonly MoveItem[] }) => Job;
  startDeletion: (params: { readonly items: readonly DeletionItem[] }) => Job;
  /** The running jobs and the last ones that ended since the member started, newest first. */
  jobs: (params: Record<string, never>) => { readonly jobs: readonly Job[] };
  /** Returns when the job has ended. */
  awaitJob: (params: { readonly id: string }) => Job;
  /** Starts no further key. Links to the keys that have moved are still rewritten. Returns when the job has ended. */
  stopJob: (params: { readonly id: string }) => Job;
  /** Stops a job, and starts another that reverts it. Returns the new job. */
  undoJob: (params: { readonly id: string }) => Job;
  /** Copies a key to an unused name beside it, such as `Plan 2.md`. */
  duplicate: (params: KeyName) => KeyName;
  /** Answers the question of `ReadResult.otherTitle` with the current key. A move answers it too. */
  keepTitle: (params: KeyName) => Record<string, never>;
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

export type Job = JobRequest & {
  readonly id: string;
  readonly state: 'running' | 'done' | 'stopped';
  /** The keys that were moved, deleted or undeleted so far, including attachments. */
  readonly done: number;
  readonly total: number;
  /** The notes and records whose links were rewritten. */
  readonly relinked: number;
  /** Some links may still name the old keys, because this device could not read or write every note. */
  readonly linksIncomplete?: true;
  /** The first 1,000 keys that were left as they were. `failed` counts all of them. */
  readonly failures: readonly JobFailure[];
  readonly failed: number;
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

export interface MoveReport extends Pick<Job, 'relinked' | 'linksIncomplete' | 'failures'> {
  readonly moved: number;
  /** The id for `undoJob`. */
  readonly job: string;
}
