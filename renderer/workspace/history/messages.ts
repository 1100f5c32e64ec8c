import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('history', {
  then: 'Then',
  now: 'Now',
  size: 'Size',
  type: 'Type',
  fingerprint: 'Fingerprint',
  deletedValue: 'deleted',
  binaryNote: 'These bytes cannot be shown as text. Equal fingerprints mean equal contents.',
  upToThen: 'Including earlier edits:',
  sameEdit: 'Same edit, applied to another conflicting version',
  allOfIt: 'All of it',
  fieldRemoved: 'removed, was <value/>',
  fieldAdded: 'new: <value/>',
  fieldMerged: 'merged to <value/>',
  andMore: 'and { $count } more',
  deletedBoth: 'This was a deletion, and it is deleted now',
  deletedThen: 'This was a deletion. All of this was written since',
  deletedNow: 'Deleted since. This is what was there',
  sameAsNow: 'This is what is there now',
  onlyTypeChanged: 'Only the type has changed since',
  contentsChanged: 'The contents have changed since',
  comparisonLabel: 'What changed since this version',
  source: 'Source',
  legendNow: 'now',
  typeLabel: 'Type:',
  linesChanged: `{ $removed ->
    [one] Changed since: { $removed } line gone, { $added } new
   *[other] Changed since: { $removed } lines gone, { $added } new
  }`,
  fieldsChanged: `{ $count ->
    [one] Changed since: { $count } field
   *[other] Changed since: { $count } fields
  }`,
  legendThen: 'then ({ $version })',
  wholeValue: 'The whole value',
  notThere: 'not there',
  removed: 'removed',
  moreFields: '{ $count } more fields differ.',
  hourAgo: 'An hour ago',
  dayAgo: 'A day ago',
  weekAgo: 'A week ago',
  becomesEarlier: 'as it was',
  becomesBack: 'comes back from the trash',
  becomesDeleted: 'goes to the trash: it came later',
  titleChoose: 'Go back to a time',
  titleLooking: 'Looking what was there',
  titleReview: 'Go back?',
  titleRunning: 'Going back',
  titleDone: 'Gone back',
  titleUndoing: 'Taking it back',
  titleUndone: 'Taken back',
  timeHint: 'Such as “10 minutes ago”, “yesterday 16:40” or “last Monday”',
  time: 'Time',
  bulkEdits: 'Before many records changed',
  stop: 'Stop',
  cancel: 'Cancel',
  preview: 'See what would change',
  anotherTime: 'Another time',
  goBack: 'Go back',
  undo: 'Undo',
  close: 'Close',
  records: `{ $count ->
    [one] { $count } record
   *[other] { $count } records
  }`,
  countEarlier: '{ $count } as before',
  countBack: '{ $count } back from the trash',
  countDeleted: '{ $count } to the trash',
  namesAndMore: '{ $names } and { $count } more',
  restoreIntro: '{ $what } as it was then. You see what would change before anything is written.',
  beforeBulkEdit: `{ $count ->
    [one] Before { $name } changed { $count } record
   *[other] Before { $name } changed { $count } records
  }`,
  scanned: `{ $count ->
    [one] { $count } record looked through
   *[other] { $count } records looked through
  }`,
  nothingDifferent: '<strong>{ $time }:</strong> nothing was different.',
  columnsReturn: 'Deleted columns that come back: { $names }',
  columnsReturned: 'Columns that are back: { $names }',
  wouldChange: `{ $count ->
    [0] <strong>{ $time }:</strong> Only columns would change.
    [one] <strong>{ $time }:</strong> { $count } record would change. What is there now stays in the history.
   *[other] <strong>{ $time }:</strong> { $count } records would change. What is there now stays in the history.
  }`,
  wouldChangeInDetail:
    '<strong>{ $time }:</strong> { $count } records would change: { $detail }. What is there now stays in the history.',
  restoredRecords: `{ $count ->
    [0] No record of { $folder } was changed.
    [one] { $count } record of { $folder } as of { $time }.
   *[other] { $count } records of { $folder } as of { $time }.
  }`,
  undoNote: `{ $count ->
    [one] Undo gives it back what was there before, except where somebody has written since. You find it in the status too, for seven days.
   *[other] Undo gives them back what was there before, except where somebody has written since. You find it in the status too, for seven days.
  }`,
  undoneRecords: `{ $count ->
    [0] No record was changed.
    [one] { $count } record as before.
   *[other] { $count } records as before.
  }`,
  endedEarly: `{ $count ->
    [one] It ended early: { $count } record not finished.
   *[other] It ended early: { $count } records not finished.
  }`,
  changedSincePreview: 'These have changed since you looked, so they stay: { $names }',
  changedSinceRestore: `{ $count ->
    [one] { $count } record stays, because later work has changed it or needs it.
   *[other] { $count } records stay, because later work has changed them or needs them.
  }`,
  unknownThen:
    'These stay as they are: they wait to be merged, or it is no longer known what they were then. { $names }',
  brokeOff: 'It broke off: { $reason }',
  maybeOld: 'This may be old.',
  notAllBack: 'Not all versions are back.',
  notAllBackDetail: 'What was there before is still there, beside those that are.',
  resume: 'Go on',
  takeApart: 'Take it apart',
  historyUnreadable: 'The history cannot be read now',
  tryAgain: 'Try again',
  loadingHistory: 'Asking those who keep it',
  restoreThis: 'Go back to this',
  historyTitle: 'History of { $name }',
  inFolder: 'In { $folder }',
  versionCount: `{ $count ->
    [one] One earlier version in { $folder }. Each was there from its time until the next change.
   *[other] { $count } earlier versions in { $folder }. Each was there from its time until the next change.
  }`,
  autoMerged: '<strong>Merged by itself.</strong> { $names } changed different places at the same time.',
  siblingsNow:
    '{ $count } versions are there at once now. The newest is compared here; restoring replaces all { $count }.',
  historyKeys: '<move/> to choose, <restore/> to go back',
  lineRemoved: 'gone:',
  lineAdded: 'new:',
  equalLines: '{ $count } equal lines',
  moreLines: '{ $count } more lines are not shown.',
  deletedByYou: 'Deleted by you',
  deletedBy: 'Deleted by { $name }',
  titleReused: 'Deleted, and its title was used again',
  rowHistory: 'History<hidden> of { $name }</hidden>',
  rowUndelete: 'Bring back<hidden> { $name }</hidden>',
  trash: 'Trash',
  lookFurther: 'Look further',
  scannedSoFar: 'Looked through { $count } notes so far.',
  undeleteSelected: 'Bring the chosen note back',
  historyOfSelected: 'History of the chosen note',
  backShortcut: 'Back (d)',
  trashIntro: 'What is deleted is gone for everybody, and can be brought back for about 30 days.',
  folder: 'Folder',
  allFolders: 'All folders',
  loadingTrash: 'Looking for what was deleted…',
  trashUnreadable: 'The trash could not be read',
  nothingDeletedYet: 'Nothing deleted so far',
  trashEmpty: 'The trash is empty',
  trashEmptyDetail: 'What somebody deletes waits here, to be brought back.',
  trashPartial: 'Something may be missing: it is on devices that are away now.',
  scanning: `{ $count ->
    [one] Looked through { $count } note…
   *[other] Looked through { $count } notes…
  }`,
  scannedWithMore: `{ $count ->
    [one] Looked through { $count } note; there are more.
   *[other] Looked through { $count } notes; there are more.
  }`,
  backToFolder: 'Back to { $folder }',
  trashKeys: '<move/> to choose, <undelete/> to bring back, <open/> for the history',
  earlierVersions: 'Earlier versions, newest first',
  renamedFrom: 'Renamed from { $title }',
  movedFrom: 'Moved from { $place }',
  mergedByItself: 'Merged by itself',
  deletion: 'Deletion',
  currentDeletedBy: 'deleted by { $name }',
  earlierFile: 'the file that was there',
  asItIsNow: 'as it is now',
  anotherType: 'another type',
  valueNone: 'none',
  valueEmpty: 'empty',
  valueYes: 'yes',
  valueNo: 'no',
  moreChanges: '{ $count } more',
  linesBack: `{ $count ->
    [one] 1 line back
   *[other] { $count } lines back
  }`,
  linesGone: `{ $count ->
    [one] 1 line gone
   *[other] { $count } lines gone
  }`,
  timeUnknown: 'Type it like “10 minutes ago”, “yesterday 16:40”, “last Monday” or “2026-12-20 16:40”.',
  timeInvalid: 'There is no such time.',
  timeInFuture: 'That is still to come.',
  todayNeedsTime: 'Today is not over: type a time as well, like “today 9:00”.',
  alreadyBack: '{ $name } is there again: somebody wrote it',
  undeleted: 'Brought { $name } back',
  undeletedMaybeOld: 'Brought { $name } back as this device last had it. { $devices } may keep a newer version',
  nothingBack: 'Nothing was brought back: { $reason }',
  partlyBack: 'Not all versions are back: { $reason }',
  otherRecord: 'Deleted item with the same title',
  restoredBeside: 'Restored { $name } beside a newer version: both are kept to be merged',
  restored: 'Restored { $name } as of { $time }',
  notRestored: 'Not restored: { $reason }',
});
