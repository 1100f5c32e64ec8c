/** Mirrors: folders on this device's disk that stay in step with a bucket, in both directions. */
import type { ErrorCode } from '../error-code.ts';
import type { ExpiryWarnings } from '../data/expiry.ts';
import type { Phrase } from '../phrase.ts';

export interface MirrorCalls {
  /**
   * Starts a mirror, and returns when its first pass has ended. For a running mirror, it waits for a new pass, and
   * releases the files for which changes wait.
   */
  startMirror: (params: {
    readonly bucket: string;
    /** An absolute path. The folder is created if its parent exists. */
    readonly dir: string;
    /** Returns after this time at the latest, while the pass continues. */
    readonly waitMs?: number;
    /** Checks `dir` and the bucket, and starts nothing. The answer is `paused` without a question. */
    readonly dryRun?: boolean;
    /** A file's first upload keeps its date, and a file that is new on this disk gets the date of its version. */
    readonly keepDates?: boolean;
  }) => Mirror & ExpiryWarnings;
  /** Stops a mirror. The files and the keys stay. */
  stopMirror: (params: { readonly bucket: string }) => Record<string, never>;
  mirrors: (params: Record<string, never>) => { readonly mirrors: readonly Mirror[] };
  /** Answers a mirror's question, and returns when the following pass has ended. */
  answerMirror: (params: { readonly bucket: string; readonly answer: MirrorAnswer }) => Mirror;
  /** Updates a `releasable` file, as after a crash of its program. Its next save is a sibling. */
  releaseMirrorFile: (params: { readonly bucket: string; readonly path: string }) => Mirror;
}

/**
 * For missing files, `delete` deletes them in the team too, and `restore` writes them to the disk again. For `new-files`,
 * `share` stores them in the team, and `keep` leaves them on this disk only.
 */
export type MirrorAnswer = 'delete' | 'restore' | 'share' | 'keep';

export interface Mirror {
  readonly bucket: string;
  readonly dir: string;
  /** `paused`: see `question`. `failed`: a pass or some changes failed, see `error`; the member keeps trying. */
  readonly state: 'syncing' | 'synced' | 'paused' | 'failed';
  /** The files that are linked to a key, including conflict copies. */
  readonly files: number;
  /** The conflict copies. */
  readonly conflicts: number;
  /** The first 100 files and keys that are not in step. `problemCount` counts all of them. */
  readonly problems: readonly MirrorProblem[];
  readonly problemCount: number;
  readonly question?: MirrorQuestion;
  readonly error?: MirrorError;
}

export interface MirrorQuestion {
  /**
   * `folder-missing`: the folder or its marker is gone. `many-deleted`: many files are gone from the folder.
   * `folder-deleted`: the whole bucket was deleted; a restore ends this pause, and no answer does. `reset`: this device
   * has lost the mirror's saved state; `restore` resumes it. `new-files`: after one of these two pauses, files wait that
   * the team lacks; the mirror syncs the others meanwhile.
   */
  readonly reason: 'folder-missing' | 'many-deleted' | 'folder-deleted' | 'reset' | 'new-files';
  /** The files that the answer `delete` deletes in the team, or that `share` stores. */
  readonly files: number;
  /** The first five of their paths. */
  readonly examples: readonly string[];
}

export interface MirrorError {
  readonly code: ErrorCode;
  readonly message: string;
  /** @internal The message in translatable form. */
  readonly phrase?: Phrase;
}

export interface MirrorProblem extends MirrorError {
  /** A path relative to `dir`, or a key. */
  readonly name: string;
  /** The file is in use, and can be released. */
  readonly releasable?: true;
}
