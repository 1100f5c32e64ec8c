/** The formats that the team may write, and the devices that hold them back. */
export interface LevelInfo {
  /** The team's level. It never falls, and releases below it cannot join. */
  readonly current: number;
  /** The level of this release. */
  readonly understood: number;
  /** The members that are not known to understand this release's level, or were downgraded below the team's. */
  readonly behind: readonly {
    readonly memberId: string;
    readonly name: string;
    /** The level that the member is known to understand. Release 0.3 omits it, and lists only members of level 0. */
    readonly understood?: number;
  }[];
  /** ISO 8601. When this device refused a joiner with an older release; `null` after 15 minutes, or once it joins. */
  readonly refusedAt: string | null;
}
