/** Moving, duplicating and deleting keys and folders. */
import type { Job } from './jobs.ts';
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

export interface MoveReport extends Pick<Job, 'relinked' | 'linksIncomplete' | 'failures'> {
  readonly moved: number;
  /** The id for `undoJob`. */
  readonly job: string;
}
