/** Counts: numbers in records whose concurrent changes add up. `patch` with `add` changes them. */
import type { KeyName } from './records.ts';

export interface CountCalls {
  /** Lists who added to or took from the numbers of a record, newest first. */
  movements: (params: KeyName & { readonly limit?: number }) => {
    readonly movements: readonly MovementInfo[];
    /** This device was removed from the team. */
    readonly maybeStale?: true;
  };
}

export interface MovementInfo {
  readonly field: string;
  readonly amount: number;
  /** A member id. */
  readonly by: string;
  readonly byName: string;
  readonly byPerson: string | null;
  /** ISO 8601, by that member's clock. */
  readonly at: string;
}
