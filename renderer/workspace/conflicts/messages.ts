import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('conflicts', {
  title: 'Conflicts',
  conflictCount: `{ $count ->
    [one] { $count } item has conflicting changes.
   *[other] { $count } items have conflicting changes.
  }`,
  conflictCountAtLeast: `{ $count ->
    [one] At least { $count } item has conflicting changes.
   *[other] At least { $count } items have conflicting changes.
  }`,
  versionsKept: 'All versions are kept until someone resolves the conflict.',
  listPartial: 'Some items couldn’t be checked yet, so there may be more conflicts.',
  listLoading: 'Loading conflicts…',
  listFailed: 'Couldn’t load conflicts',
  listEmpty: 'No conflicts',
  listEmptyText: 'When two people edit the same text at the same time, both versions appear here for review.',
  mergedLately: `{ $count ->
    [one] { $count } item was merged automatically because the changes didn’t overlap.
   *[other] { $count } items were merged automatically because the changes didn’t overlap.
  }`,
  seeMerged: `{ $count ->
    [one] View item
   *[other] View items
  }`,
  beingMergedBy: 'being merged by { $names }',
  versionCount: '{ $count } versions',
  unreadable: 'Unavailable',
  checking: 'Checking…',
  autoMergeable: 'Ready to merge',
  justMerged: 'Just merged',
  questionCount: '{ $count } to resolve',
  autoCount: '{ $count } can be merged automatically',
  askExistence: 'Keep or delete?',
  askFile: 'Choose which file to keep',
  or: 'or',
  quoted: '“{ $text }”',
  bulkOpen: 'Merge automatically…',
  bulkOpenTitle: 'Preview and merge changes that don’t overlap (a)',
  bulkTitle: 'Merge automatically',
  bulkSearching: 'Checking conflicts… { $checked } checked, { $found } ready to merge.',
  bulkNothing: 'These conflicts can’t be merged automatically. Open each one to resolve it.',
  bulkReview: `{ $count ->
    [one] { $count } item can be merged automatically. Review the result before merging.
   *[other] { $count } items can be merged automatically. Review the results before merging.
  }`,
  bulkMoreLeft: 'You can merge more after this batch.',
  bulkList: 'Merge preview',
  versionsBy: '{ $count } versions by { $names }',
  staysDeleted: 'Deleted in every version, so this item stays deleted.',
  bulkAllAlike: 'All versions are identical.',
  onlyChangedFile: 'the only changed version',
  moreRows: 'and { $count } more',
  bulkSave: `{ $count ->
    [one] Merge { $count } item
   *[other] Merge { $count } items
  }`,
  notNow: 'Not now',
  bulkSaving: 'Merging… Only the versions you reviewed will be replaced.',
  progress: '{ $done } of { $total }',
  progressLabel: 'Progress',
  bulkMerged: `{ $count ->
    [one] { $count } item merged.
   *[other] { $count } items merged.
  }`,
  bulkSavedLocally: `{ $count ->
    [one] { $count } item is saved only on this device and will sync when other devices are online.
   *[other] { $count } items are saved only on this device and will sync when other devices are online.
  }`,
  bulkNewVersions: `{ $count ->
    [one] { $count } item was edited during the merge and still has a conflict.
   *[other] { $count } items were edited during the merge and still have conflicts.
  }`,
  bulkFailed: 'Couldn’t finish for { $names }. Nothing was lost.',
  bulkRestorable: 'You can restore any replaced version.',
  bulkUndo: 'Undo all',
  bulkUndoing: 'Restoring previous versions…',
  bulkUndone: 'Merge undone. The previous versions are back in Conflicts.',
  bulkKept: `{ $count ->
    [one] { $count } item was skipped because it changed after the merge.
   *[other] { $count } items were skipped because they changed after the merge.
  }`,
  stop: 'Stop',
  bulkUndoFailed: `{ $count ->
    [one] Couldn’t undo the merge for { $count } item.
   *[other] Couldn’t undo the merge for { $count } items.
  }`,
  tryAgain: 'Try again',
  done: 'Done',
  mergeLoading: 'Loading versions…',
  mergeFailed: 'Couldn’t load versions',
  readerVersions: 'These versions conflict. An Editor or Admin can merge them.',
  noConflict: 'No conflict',
  noConflictText: 'This item has only one version. Someone may have already resolved the conflict.',
  backToList: 'Back to Conflicts',
  breadcrumb: 'Breadcrumb',
  kindRecord: 'Row',
  kindText: 'Text',
  kindFile: 'File',
  waitingCount: `{ $count ->
    [one] { $count } conflict
   *[other] { $count } conflicts
  }`,
  previousWithKey: 'Previous conflict ( [ )',
  nextWithKey: 'Next conflict ( ] )',
  oneAuthor: '{ $name } saved these versions separately, before they synced.',
  severalAuthors: '{ $names } edited this item without seeing each other’s changes.',
  noBaseNothingChosen: 'The original version isn’t available, so nothing is preselected.',
  nothingLost: 'Nothing was lost. Your choices are kept as a draft.',
  draftStorageFull: 'Couldn’t save a draft because this device’s storage is full. Save the merge before you leave.',
  othersMerging: `{ $count ->
    [one] { $names } is also resolving this conflict. Saving different results will create a new conflict.
   *[other] { $names } are also resolving this conflict. Saving different results will create a new conflict.
  }`,
  resolvedElsewhere: 'Someone else just resolved this conflict. If you save anyway, both results will be kept.',
  changedElsewhere: 'Someone else just edited this item. If you save anyway, their version will remain as a conflict.',
  loadNewer: 'Load latest',
  ignoreNewer: 'Continue anyway',
  draftKept: 'Draft restored. Continue where you left off.',
  draftPartlyKept: `{ $count ->
    [one] Draft restored. The versions have changed, so { $count } of your choices needs another review.
   *[other] Draft restored. The versions have changed, so { $count } of your choices need another review.
  }`,
  startOver: 'Start over',
  dismiss: 'Dismiss',
  before: 'Original',
  nameOfYou: '{ $name } (you)',
  letteredVersion: '{ $name }, version { $letter }',
  twoNames: '{ $first } and { $second }',
  nameAndMore: '{ $name } and { $count } more',
  legend: `{ $count ->
    [one] Authors of { $count } version
   *[other] Authors of { $count } different versions
  }`,
  deletedBy: '<deletion>deleted</deletion> by { $name }',
  alikeCount: '{ $count } identical',
  takeAllTitle: 'Use this entire version (Shift+{ $number })',
  takeAllBefore: 'Use all<hidden> from the original</hidden>',
  takeAllOf: 'Use all<hidden> from { $name }</hidden>',
  clockOwn: 'this device’s clock',
  clockUnknown: 'clock accuracy unknown',
  clockAgrees: 'clock in sync',
  clockOff: 'clock currently { $offset }',
  clockAhead: 'clock at least { $span } ahead',
  clockBeforeBase: 'dated { $span } before the original',
  differences: 'Differences',
  nothingDiffers: 'All versions are identical. Save to merge them.',
  layoutTitle: 'Switch layout (v)',
  layoutColumns: 'Show side by side',
  layoutVariants: 'Group identical values',
  field: 'Field',
  versions: 'Versions',
  result: 'Result',
  passage: 'Passage, { $label }',
  showVersions: 'Show versions',
  hideVersions: 'Hide versions',
  sharedLines: `{ $count ->
    [one] Show { $count } more line
   *[other] Show { $count } more lines
  }`,
  picture: 'Image: { $name }',
  stateAuto: 'Automatic',
  stateChosen: 'Resolved',
  stateOpen: 'Unresolved',
  stateInvalid: 'Invalid',
  take: 'Use { $label }:',
  takeUnchanged: 'Use { $label }, unchanged:',
  unknown: 'unknown',
  deleted: 'deleted',
  empty: 'empty',
  removed: 'removed',
  leftOut: 'cleared',
  noSuchField: 'not set',
  deletedHere: 'deleted in this version',
  keepOrDelete: 'Keep or delete this item?',
  youDeleted: 'You deleted this item while { $names } edited it.',
  youEdited: 'You edited this item while { $names } deleted it.',
  deletedAndEdited: '{ $deleters } deleted this item while { $editors } edited it.',
  keepIt: 'Keep',
  deleteIt: 'Delete',
  bothChanged: 'changed in both versions',
  allChanged: 'changed in all versions',
  unchangedBy: '{ $names }: unchanged',
  onlyYouChanged: 'changed only by you',
  onlyOneChanged: 'changed only by { $names }',
  partsChanged: '{ $names } changed different parts',
  changedAlike: 'same change by { $names }',
  changedAlikeByOne: 'same change by { $names } in { $count } versions',
  whyChangedDifferently: 'conflicting changes',
  whyEditedRemoved: 'edited and removed',
  whyEditedDeleted: 'edited and deleted',
  whySameNumber: 'same number entered (count the change once or for each person?)',
  whyInterdependent: 'may conflict with a change in the other version',
  whyNoBase: 'versions differ',
  taken: 'selected: { $name }',
  anotherVersion: 'another version',
  choseBase: 'original kept',
  choseSum: 'original plus all changes',
  choseBoth: 'both kept',
  choseEdit: 'edited manually',
  choseSplit: 'kept as separate items',
  sumOfMany: '{ $base } with { $count } changes = { $result }',
  keepBoth: 'Keep both',
  keepAll: 'Keep all',
  keepAllSplit: 'Keep all as separate items',
  leaveOut: 'Clear',
  resetToAuto: 'Reset to automatic',
  clearChoice: 'Reset',
  resultAll: 'All versions',
  resultOne: 'Selected version',
  resultOpen: 'Nothing selected',
  resultInvalid: 'Invalid value',
  resultOf: 'Result for { $label }',
  resultOfAsJson: 'Result for { $label }, as JSON',
  editResult: 'Edit result for { $label }:',
  cannotAdd: 'You can’t add or subtract while merging. Enter the final number.',
  invalidJson: 'Enter valid JSON. Put text in "double quotes".',
  preview: 'Result preview',
  previewDelete: 'This item will be deleted. You can undo this after saving.',
  ask: `{ $count ->
    [0] Ask someone
    [one] Ask { $name }
   *[other] Ask the others
  }`,
  askText: 'Which version is right?',
  undecided: '⟨unresolved⟩',
  versionKeepsTitle: 'The version by { $name } keeps this title.',
  othersGetTitles: `{ $count ->
    [one] The other version is saved separately, with the author’s name in the title.
   *[other] The other { $count } versions are saved separately, with the author’s name in the title.
  }`,
  decided: 'Resolved',
  allAlike: 'All versions are identical',
  allDecided: 'All resolved',
  openCount: '{ $count } unresolved',
  openOfTotal: '{ $count } of { $total } unresolved',
  autoMergedCount: '{ $count } merged automatically',
  keyTake: 'select',
  keyBefore: 'original',
  keyBoth: 'both',
  keyEdit: 'edit',
  resetAllToAuto: 'Use automatic results',
  undo: 'Undo',
  undoTitle: 'Undo (u)',
  nextQuestion: 'Next unresolved',
  nextQuestionTitle: 'Next unresolved (n)',
  later: 'Finish later',
  laterTitle: 'Keep draft and close (Esc)',
  save: 'Save',
  saveTitle: 'Save ({ $mod }+Enter)',
  saved: 'Saved.',
  savedLocally: 'Saved on this device only.',
  othersGetItLater: 'Your changes will sync when other devices are online.',
  newVersionWaits: 'A new version was saved while you were merging, so there’s still a conflict.',
  keptAsWell: 'Also kept: { $names }.',
  openMerged: 'Open',
  mergeAgain: 'Merge now',
  next: 'Next',
  backToTour: 'Back to tour',
  commandGroup: 'Merge',
  commandSave: 'Save merge',
  commandLayout: 'Switch layout',
  commandPrevious: 'Previous conflict',
  commandNext: 'Next conflict',
});
