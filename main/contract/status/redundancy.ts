/** The copies that remain while members are long absent. A restored copy counts once its partition is complete. */
export interface Redundancy {
  /** The members that nobody has seen for seven days or more. The longest absence comes first. */
  readonly absent: readonly { readonly member: string; readonly name: string; readonly days: number }[];
  /** Partitions with fewer than `n` copies on the other members, for the `n` in use that has the most. */
  readonly partitions: number;
  /** The fewest copies of a partition that lacks some. Absent if none does. */
  readonly fewest?: number;
  /** An absence has lasted 30 days, or a partition has no copy left, or only one of three or more. */
  readonly isUrgent: boolean;
  /** Why this member restores no copies. */
  readonly paused?: 'stale' | 'quarantined' | 'leaving' | 'low-disk';
}
