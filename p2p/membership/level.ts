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
