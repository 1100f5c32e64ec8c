import type { KeyName } from '../data/records.ts';
import type { Phrase } from '../phrase.ts';

/**
 * Whether this device's writes are on enough other machines to turn it off. Enough is the bucket's `w`, or all other
 * machines if there are fewer.
 * - `safe`: all writes are replicated, and no hints are queued. A reader makes no writes.
 * - `covered`: all writes are replicated, but hints for offline members are queued.
 * - `saving`: some writes are being replicated, a saved or uploaded file is being stored, or a conversion is running.
 * - `waiting`: some writes are on too few machines, all other members are still joining, or a demoted device hands over.
 * - `here-only`: some writes are on no other machine.
 * - `alone`: this device is the only member that may write, or is in no team.
 * - `unstored`: storing a save of a working copy or in a mirror has failed, or waits for an answer.
 * - `read-only`: the disk rejects writes.
 */
export type ClosingVerdict =
  | 'safe'
  | 'covered'
  | 'saving'
  | 'waiting'
  | 'here-only'
  | 'alone'
  | 'unstored'
  | 'read-only';

export interface Closing {
  readonly verdict: ClosingVerdict;
  /** True for `safe`, `covered` and `alone`, where waiting would change nothing. */
  readonly isSafe: boolean;
  /** Short text for a badge. */
  readonly words: string;
  /** Explains which copies are waiting for which devices. */
  readonly detail: string;
  /** @internal Translatable forms of `words` and `detail`. A disk's error message has none. */
  readonly phrases?: { readonly words: Phrase; readonly detail?: Phrase };
  /** Writes in flight that have not reached enough other machines. */
  readonly underWay: number;
  /** Keys written here since startup whose latest write is on too few other machines. */
  readonly unconfirmed: number;
  /** The unconfirmed keys that are on no other machine. */
  readonly hereOnly: number;
  /** Upper bound on the hints left from before startup, whose replication state is unknown. */
  readonly inherited: number;
}

/**
 * Whether this device can be switched off, as the window and the tray say it. A write is safe once it has met its
 * bucket's `w` and is on another machine. The verdicts are those of `closing`, except:
 * - `waiting`: some writes have not met their `w`, or other machines have not confirmed what is stored here. They have
 *   to after each start, and after a change of settings.
 * - `one-copy`: other members may write, but some keys are kept on this machine only, because all members share its
 *   machine id, the others have no weight, or their bucket's `n` is 1. Waiting changes nothing.
 */
export interface Safety extends Pick<Closing, 'isSafe' | 'words' | 'detail' | 'underWay' | 'hereOnly'> {
  readonly verdict: ClosingVerdict | 'one-copy';
  /** @internal The texts of the window and the tray, which count items instead of keys and hints. */
  readonly phrases?: NonNullable<Closing['phrases']> & {
    /** The verdict that the texts describe, if it differs. */
    readonly verdict?: ClosingVerdict;
  };
  /** Set while a large file is arriving. Stopping the member would interrupt it. */
  readonly isReceiving?: true;
  /** Keys written here since startup whose latest write is not safe. */
  readonly unconfirmed: number;
}

export interface UnsyncedChange extends KeyName {
  /** `folder`: the columns, views, title or rules of the bucket. Its key is empty. */
  readonly kind: 'edit' | 'deletion' | 'comments' | 'folder';
}

export interface UnsyncedChanges {
  /** The latest 100, newest first. */
  readonly changes: readonly UnsyncedChange[];
  /** Includes those that are not listed. */
  readonly count: number;
}
