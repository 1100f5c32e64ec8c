/**
 * The newest level of data formats that this release understands. See docs/releases.md.
 *
 *     0   releases up to 0.2
 *     1   0.3: files cut by content, emptying the Trash, counts, access
 *     2   0.4: origins of records, titles of folders, moves of prefixes, packed contexts, reminders that read other
 *              columns, former names of people, comments, expiry
 *     3   0.5: what people did decides between concurrent moves and deletions, and records at one key are separated
 *     4   0.6: exported tables with a base, `KEY()` in formulas, last changes in the move log
 */
export const LEVEL = 4;

/** The major and minor version of the first release of each level, from level 1 on. */
const FIRST_RELEASES = [
  { major: 0, minor: 3 },
  { major: 0, minor: 4 },
  { major: 0, minor: 5 },
  { major: 0, minor: 6 },
] as const satisfies { readonly length: typeof LEVEL };

/** The level of a release such as `0.5.1`, or `undefined` unless it is known to be below `LEVEL`. */
export function levelOfOlderRelease(release = ''): number | undefined {
  const [, major, minor] = /^(\d+)\.(\d+)\./.exec(release)?.map(Number) ?? [];
  if (major === undefined || minor === undefined) return undefined;
  const level = FIRST_RELEASES.findIndex((first) => (major - first.major || minor - first.minor) < 0);
  return level < 0 ? undefined : level;
}

/** The level that introduced each feature. A later `LEVEL` does not change what a feature needs. */
export const FEATURE_LEVELS = {
  access: 1,
  chunkedFiles: 1,
  counts: 1,
  trash: 1,
  comments: 2,
  expiry: 2,
  folderMoves: 2,
  homeNotes: 2,
  origins: 2,
  packedContexts: 2,
  people: 2,
  reminderRules: 2,
  titles: 2,
  acts: 3,
  sheetTitles: 3,
  exportBases: 4,
  keyFormulas: 4,
  loggedChanges: 4,
} as const;
export type Feature = keyof typeof FEATURE_LEVELS;
