import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('history', {
  then: 'This version',
  now: 'Current',
  size: 'Size',
  type: 'Type',
  fingerprint: 'Checksum',
  deletedValue: 'Deleted',
  binaryNote: 'This content can’t be shown as text. Matching checksums mean the content is identical.',
  upToThen: 'Including earlier edits:',
  sameEdit: 'Same edit, applied to another conflicting version',
  allOfIt: 'Entire value',
  fieldRemoved: 'removed (was <value/>)',
  fieldAdded: 'set to <value/>',
  fieldMerged: 'merged to <value/>',
  andMore: 'and { $count } more',
  deletedBoth: 'Deleted in both this version and the current one',
  deletedThen: 'Deleted in this version. Everything below was added later',
  deletedNow: 'Content before this item was deleted',
  sameAsNow: 'Same as the current version',
  onlyTypeChanged: 'Only the type has changed since this version',
  contentsChanged: 'The content has changed since this version',
  comparisonLabel: 'Changes since this version',
  source: 'Source',
  legendNow: 'Current version',
  typeLabel: 'Type:',
  linesChanged: `{ $removed ->
    [one] { $removed } line removed and { $added } added since this version
   *[other] { $removed } lines removed and { $added } added since this version
  }`,
  fieldsChanged: `{ $count ->
    [one] { $count } field changed since this version
   *[other] { $count } fields changed since this version
  }`,
  legendThen: 'This version ({ $version })',
  wholeValue: 'Entire value',
  notThere: 'not set',
  removed: 'removed',
  moreFields: `{ $count ->
    [one] { $count } more field changed.
   *[other] { $count } more fields changed.
  }`,
  hourAgo: '1 hour ago',
  dayAgo: '1 day ago',
  weekAgo: '1 week ago',
  becomesEarlier: 'will be reverted',
  becomesBack: 'will be restored from Trash',
  becomesDeleted: 'will move to Trash (created later)',
  titleChoose: 'Restore to an earlier time',
  titleLooking: 'Finding changes…',
  titleReview: 'Review changes',
  titleRunning: 'Restoring…',
  titleDone: 'Restored',
  titleUndoing: 'Undoing restore…',
  titleUndone: 'Restore undone',
  time: 'Date and time',
  bulkEdits: 'Before a bulk edit',
  stop: 'Stop',
  cancel: 'Cancel',
  preview: 'Preview changes',
  anotherTime: 'Change time',
  confirmRestore: 'Restore',
  undo: 'Undo',
  close: 'Close',
  records: `{ $count ->
    [one] { $count } item
   *[other] { $count } items
  }`,
  countEarlier: '{ $count } reverted',
  countBack: '{ $count } restored from Trash',
  countDeleted: '{ $count } moved to Trash',
  namesAndMore: '{ $names } and { $count } more',
  restoreIntro: 'Choose a time to restore { $what } to. You’ll see a preview before anything changes.',
  beforeBulkEdit: `{ $count ->
    [one] Before { $name } changed { $count } item
   *[other] Before { $name } changed { $count } items
  }`,
  scanned: `{ $count ->
    [one] { $count } item checked
   *[other] { $count } items checked
  }`,
  nothingDifferent: '<strong>{ $time }:</strong> No changes to restore.',
  columnsReturn: 'Deleted columns to restore: { $names }',
  columnsReturned: 'Restored columns: { $names }',
  wouldChange: `{ $count ->
    [0] <strong>{ $time }:</strong> Only columns will change.
    [one] <strong>{ $time }:</strong> { $count } item will change. Current versions are kept in version history.
   *[other] <strong>{ $time }:</strong> { $count } items will change. Current versions are kept in version history.
  }`,
  wouldChangeInDetail:
    '<strong>{ $time }:</strong> { $count } items will change ({ $detail }). Current versions are kept in version history.',
  restoredRecords: `{ $count ->
    [0] No items in { $folder } were changed.
    [one] Restored { $count } item in { $folder } to { $time }.
   *[other] Restored { $count } items in { $folder } to { $time }.
  }`,
  undoNote: `{ $count ->
    [one] For 7 days, you can also undo this from the status in the sidebar. Later edits to the item are kept.
   *[other] For 7 days, you can also undo this from the status in the sidebar. Later edits to these items are kept.
  }`,
  undoneRecords: `{ $count ->
    [0] No items were changed.
    [one] Restore undone for { $count } item.
   *[other] Restore undone for { $count } items.
  }`,
  endedEarly: `{ $count ->
    [one] The restore stopped with { $count } item remaining.
   *[other] The restore stopped with { $count } items remaining.
  }`,
  changedSincePreview: 'Skipped because of changes since the preview: { $names }',
  changedSinceRestore: `{ $count ->
    [one] { $count } item was skipped because later edits changed or depend on it.
   *[other] { $count } items were skipped because later edits changed or depend on them.
  }`,
  unknownThen: 'Skipped because of a conflict or missing version history: { $names }',
  brokeOff: 'Couldn’t finish. { $reason }',
  maybeOld: 'This history may be out of date.',
  notAllBack: 'Some versions weren’t restored.',
  notAllBackDetail: 'The previous content is kept alongside the restored versions.',
  resume: 'Resume',
  takeApart: 'Undo merge',
  historyUnreadable: 'Couldn’t load version history',
  tryAgain: 'Try again',
  loadingHistory: 'Loading version history',
  restoreThis: 'Restore this version',
  historyTitle: 'Version history of { $name }',
  inFolder: 'In { $folder }',
  versionCount: `{ $count ->
    [one] { $count } earlier version in { $folder }
   *[other] { $count } earlier versions in { $folder }
  }`,
  autoMerged: '<strong>Merged automatically.</strong> { $names } edited different parts at the same time.',
  siblingsNow:
    'This item has { $count } conflicting versions. The comparison uses the newest, and restoring replaces all { $count }.',
  historyKeys: '<move/> to select, <restore/> to restore',
  lineRemoved: 'removed:',
  lineAdded: 'added:',
  equalLines: `{ $count ->
    [one] { $count } unchanged line
   *[other] { $count } unchanged lines
  }`,
  moreLines: `{ $count ->
    [one] { $count } more line not shown.
   *[other] { $count } more lines not shown.
  }`,
  deletedByYou: 'Deleted by you',
  deletedBy: 'Deleted by { $name }',
  titleReused: 'Deleted (title since reused)',
  rowHistory: 'History<hidden> of { $name }</hidden>',
  rowUndelete: 'Restore<hidden> { $name }</hidden>',
  trash: 'Trash',
  lookFurther: 'Keep searching',
  scannedSoFar: `{ $count ->
    [one] { $count } item checked so far.
   *[other] { $count } items checked so far.
  }`,
  undeleteSelected: 'Restore selected item',
  historyOfSelected: 'Version history of selected item',
  backShortcut: 'Back (d)',
  trashIntro: 'Items are deleted for everyone and can be restored for about 30 days.',
  folder: 'Folder',
  allFolders: 'All folders',
  loadingTrash: 'Loading Trash…',
  trashUnreadable: 'Couldn’t load Trash',
  nothingDeletedYet: 'No deleted items found yet',
  trashEmpty: 'Trash is empty',
  trashEmptyDetail: 'Deleted items appear here so you can restore them.',
  trashPartial: 'Some items may be missing because devices that store them are offline.',
  scanning: `{ $count ->
    [one] Checked { $count } item…
   *[other] Checked { $count } items…
  }`,
  scannedWithMore: `{ $count ->
    [one] { $count } item checked, with more to search.
   *[other] { $count } items checked, with more to search.
  }`,
  backToFolder: 'Back to { $folder }',
  trashKeys: '<move/> to select, <undelete/> to restore, <open/> to view history',
  earlierVersions: 'Earlier versions, newest first',
  renamedFrom: 'Renamed from { $title }',
  renamedFromBy: 'Renamed from { $title } by { $name }',
  movedFromBy: 'Moved from { $place } by { $name }',
  movedFrom: 'Moved from { $place }',
  mergedByItself: 'Merged automatically',
  deletion: 'Deleted',
  currentDeletedBy: 'deleted by { $name }',
  earlierFile: 'earlier version of the file',
  asItIsNow: 'same as current version',
  anotherType: 'different type',
  valueNone: 'none',
  valueEmpty: 'empty',
  valueYes: 'yes',
  valueNo: 'no',
  moreChanges: '{ $count } more',
  linesBack: `{ $count ->
    [one] { $count } line restored
   *[other] { $count } lines restored
  }`,
  linesGone: `{ $count ->
    [one] { $count } line removed
   *[other] { $count } lines removed
  }`,
  timeInvalid: 'Enter a valid date and time.',
  timeInFuture: 'Enter a time in the past.',
  alreadyBack: 'Someone already restored or recreated { $name }',
  undeleted: 'Restored { $name }',
  undeletedMaybeOld: 'Restored { $name } from this device’s latest copy. { $devices } may have a newer version.',
  nothingBack: 'Couldn’t restore any versions. { $reason }',
  partlyBack: 'Couldn’t restore all versions. { $reason }',
  otherRecord: 'Deleted item with the same title',
  restoredBeside: 'Restored { $name }. A newer version also exists, so both are kept as a conflict.',
  restored: 'Restored { $name } to the version from { $time }',
  notRestored: 'Couldn’t restore this version. { $reason }',
  earlierInSitting: `{ $count ->
    [one] 1 earlier version
   *[other] { $count } earlier versions
  }`,
  itemAdded: 'Added { $item }',
  itemRemoved: 'Removed { $item }',
  itemChecked: 'Checked { $item }',
  itemUnchecked: 'Unchecked { $item }',
  itemRenamed: 'Changed { $before } to { $item }',
  itemChosen: 'Chose { $item }',
  itemsReordered: 'Reordered the items',
  inMerge: '{ $change } in a merge',
  undoItemChange: 'Undo: { $change }',
  fieldOfItem: '{ $field } of { $item }',
  quotedItem: '“{ $text }”',
  emptyItem: 'an empty item',
  changeCount: `{ $count ->
    [one] { $count } change since this version
   *[other] { $count } changes since this version
  }`,
});
