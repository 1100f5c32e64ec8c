/** The interface of moves. Other features import only this module. */

// Identify a record. Origins and contexts are opaque to callers, who may store both and compare origins.
export { isOneRecord } from './late/follow.ts';
export { originsAt, isSharedOrigin, hasAnyArrived, hasAnyLeft } from './lookup/identity.ts';
export { counted } from './record/counted.ts';
export { resolveRecordOrigin, isCreation } from './record/origin.ts';

// Locate it.
export { locateVersionRecord, hasDeparted } from './lookup/identity.ts';
export { locate } from './lookup/locate.ts';
export { type Located, NO_TRACE, type Sighting, sightingOf } from './lookup/sightings.ts';
export { movedTo, findOtherKeys } from './lookup/trail.ts';
export { stillArriving } from './moving-keys.ts';
export { locateCountedRecord } from './record/counted.ts';

// Read its history.
export { moveBehind } from './lookup/departures.ts';
export { beforeRelinking, movesTo } from './lookup/earlier.ts';
export { movesFrom, findMoveSource, cameFrom } from './lookup/identity.ts';
export { moverOf } from './lookup/movers.ts';
export { loadHistoryTrail, type Trail, type TrailVersion } from './lookup/trail.ts';
export { shownAt } from './lookup/visible.ts';

// Move it.
export type { MovingKeys } from './moving-keys.ts';
export { keepTitle } from './moving/keep-title.ts';
export { moveKey, type MoveOptions, hasArrivedFrom } from './moving/move-key.ts';
export { rewriteLinks } from './moving/rewrite-links.ts';
export { unusedKey } from './moving/unused-key.ts';

// Keep both.
export { separateRecord, followAndSeparate, rejoinRecords } from './moving/move-key.ts';
export { stepWriteId } from './moving/steps.ts';
export { replaceVersions } from './proofs/replace.ts';
export { alignedApart } from './record/counted.ts';

// Find and revive a deleted record.
export {
  collectRemains,
  type Remains,
  replacedAt,
  mayHaveReplaced,
  historyWithStays,
  findLateCopies,
  type LateCopies,
  readLastVersions,
} from './deleted/deleted-records.ts';
export { mergeLastVersions, type DeletedContent } from './deleted/last-versions.ts';
export { revive, planRevival, type Revival, logReturn, moveUntraced } from './deleted/revive.ts';
export { alignedDeleted } from './record/counted.ts';

// Back up and restore.
export { BackupRecords, type BackedUp, type KeyLine, type LineSibling } from './backups/backed-up.ts';
export { copyMark, holdsUnmarkedCopy, originalOf } from './backups/copies.ts';
export { traceDerived, type DerivedFrom } from './backups/derived.ts';
export { NoteWalk } from './backups/note-walk.ts';

// Get the marks with which a write continues or ends a record.
export { markOrigins } from './record/births.ts';
export { marksFor, countedRecordMarks, stayAt } from './record/counted.ts';
export { closingMarks, folderMarksIn } from './record/marks.ts';
export { marksToRestore, marksToDepart } from './record/origin.ts';
export { marksToMerge } from './record/rewrites.ts';
export { marksToSeparate, marksWithoutBase, afterMove, revivingMarks, identityMarks } from './record/write-marks.ts';

// Repair.
export { recoverChanges } from './deleted/hidden-edits.ts';
export { followMoves, type Followed } from './late/follow.ts';
export { startRepairs } from './late/late-deletions.ts';
export { settleMoves } from './late/settle.ts';
