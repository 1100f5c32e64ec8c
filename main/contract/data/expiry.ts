/** Expiry: members delete the keys of a bucket whose time has passed. */
import type { Unindexed } from './records.ts';

export interface ExpiryCalls {
  /** Reads the bucket's rule. Without a rule, the result has only `bucket`. */
  expiry: (params: { readonly bucket: string }) => Expiry;
  /** Like `expiry`, but reads this device's copy, and warns only of a label. The event `schema` reports a change. */
  localExpiry: (params: { readonly bucket: string }) => Expiry;
  /**
   * Sets the rule: either `field` or `afterS`. With `dryRun`, nothing is stored, and `preview` counts the keys. Fails in
   * a last-writer-wins bucket, and if `field` is only a column's label.
   */
  setExpiry: (params: ExpiryRule & { readonly bucket: string; readonly dryRun?: boolean }) => ChangedExpiry;
  /** Removes the rule. Keys that have expired stay in the Trash. */
  removeExpiry: (params: { readonly bucket: string; readonly dryRun?: boolean }) => ChangedExpiry;
  /** Deletes the keys that are due now, without waiting for the next pass. Fails with `NOT_FOUND` without a rule. */
  runExpiry: (params: {
    readonly bucket: string;
    readonly dryRun?: boolean;
    /** Also deletes the `waiting` keys, although their writers' clocks may have been wrong. */
    readonly trustWriteTimes?: boolean;
  }) => ExpiryRun;
}

export interface ExpiryRule {
  /** The field of a JSON record that holds its time of expiry: ISO 8601, or Unix time in seconds or milliseconds. */
  readonly field?: string;
  /** The seconds for which a key must stay unchanged. */
  readonly afterS?: number;
  /** Also deletes a key with siblings, once all of them are due. */
  readonly siblings?: boolean;
}

/**
 * Why a member deletes nothing now. `alone`: no other machine is online. `clocks`: this device's clock is not
 * confirmed. `lww`: the bucket has become last-writer-wins. `imported`: the rule came with another team's backup.
 * `column`: the field's column was deleted, or no longer holds times.
 */
export type ExpiryPause = 'alone' | 'clocks' | 'lww' | 'imported' | 'column';

export interface Expiry extends ExpiryRule {
  readonly bucket: string;
  /** The label of the field's column, if that is declared. */
  readonly label?: string;
  readonly paused?: ExpiryPause;
  readonly warnings?: readonly RuleWarning[];
}

/** A reason why a rule leaves records alone that it was probably meant for. */
export interface RuleWarning {
  readonly code: 'LABEL' | 'NO_FIELD' | 'MILLISECONDS' | 'NO_TIME';
  readonly message: string;
}

export interface ExpiryWarning extends Expiry {
  readonly message: string;
}

export interface ExpiryWarnings {
  /** The rules of expiry under which the request brings keys. Absent if there are none. */
  readonly expiryWarnings?: readonly ExpiryWarning[];
}

export interface ChangedExpiry extends Expiry {
  readonly dryRun: boolean;
  /** What a run would do under this rule. Present in a dry run of `setExpiry`. */
  readonly preview?: ExpiryCounts;
}

export interface ExpiryCounts extends Unindexed {
  readonly deleted: number;
  /** Keys that are older than `afterS` by their writers' clocks, but that this device has not seen for that long. */
  readonly waiting: number;
  /** Keys that were skipped because they have siblings. */
  readonly conflicts: number;
  /** False if some keys were not checked: their owners are offline, expiry is paused, or the time limit ended. */
  readonly complete: boolean;
  /** Files that are due were kept, because notes that could not be searched may link to them. */
  readonly filesKept?: true;
}

export interface ExpiryRun extends ExpiryCounts {
  readonly dryRun: boolean;
  readonly paused?: ExpiryPause;
  readonly warnings?: readonly RuleWarning[];
}
