/** The level of the data formats, and the devices that are too old to sync. */
export interface LevelInfo {
  /** The level of the formats that this device writes. */
  readonly current: number;
  /** The level of this release. */
  readonly understood: number;
  /** The members that last ran a release before 0.11. They count as offline until they are updated. */
  readonly behind: readonly {
    readonly memberId: string;
    readonly name: string;
    /** The level that the member is known to understand. */
    readonly understood: number;
    /** `null`, because a refused device reports no release. Only a member with 0.11 may name one. */
    readonly release: string | null;
  }[];
  /** ISO 8601. When this device refused a joiner with an older release; `null` after 15 minutes, or once it joins. */
  readonly refusedAt: string | null;
}
