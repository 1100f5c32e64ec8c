import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('conflictList', {
  title: 'Conflicts',
  versionsKept: 'All versions are kept until someone resolves the conflict.',
  listPartial: 'Some items couldn’t be checked yet, so there may be more conflicts.',
  listLoading: 'Loading conflicts…',
  listFailed: 'Couldn’t load conflicts',
  mergedLately: `{ $count ->
    [one] { $count } item was merged automatically because the changes didn’t overlap.
   *[other] { $count } items were merged automatically because the changes didn’t overlap.
  }`,
  seeMerged: `{ $count ->
    [one] View item
   *[other] View items
  }`,
  beingMergedBy: 'being merged by { $names }',
  checking: 'Checking…',
  autoMergeable: 'Ready to merge',
  justMerged: 'Just merged',
  questionCount: '{ $count } to resolve',
  askExistence: 'Keep or delete?',
  askFile: 'Choose which file to keep',
  or: 'or',
  quoted: '“{ $text }”',
  unavailable: 'Unavailable',
  loadMore: 'Load more',
  selectItem: 'Select { $name }',
  selectGroup: 'Select all in { $name }',
  selection: 'Selected conflicts',
  selectedCount: '{ $count } selected',
  clearSelection: 'Clear selection',
  morePeople: 'More people',
  useMine: 'Use mine',
  useTheirs: 'Use { $name }’s',
  useMineTitle: 'Use your changes',
  useTheirsTitle: 'Use { $name }’s changes',
  useReview: 'Only the crossed-out values will be discarded.',
  bulkSkipped: `{ $count ->
    [one] { $count } conflict was skipped.
   *[other] { $count } conflicts were skipped.
  }`,
  skippedCount: `{ $count ->
    [one] { $count } conflict will be skipped
   *[other] { $count } conflicts will be skipped
  }`,
  skipReason: `{ $reason ->
    [unavailable] Couldn’t load
    [resolved] Already resolved
    [no-version] No version by { $name }
    [several-versions] Several versions by { $name }
   *[open-questions] Needs your review
  }`,
  deletionCount: `{ $count ->
    [one] { $count } item will be deleted.
   *[other] { $count } items will be deleted.
  }`,
  skipped: 'Skipped',
  automatic: 'merged automatically',
  discarded: 'Discarded:',
  keep: 'Keep',
  delete: 'Delete',
  versionBy: 'Version by { $names }',
  showMoreChanges: 'Show { $count } more',
  showLess: 'Show less',
  cancel: 'Cancel',
  bulkOpen: 'Merge automatically…',
  bulkOpenTitle: 'Preview and merge changes that don’t overlap (a)',
  bulkTitle: 'Merge automatically',
  bulkSearching: 'Checking conflicts…',
  bulkNothing: 'These conflicts can’t be resolved this way. Open each one to resolve it.',
  bulkReview: `{ $count ->
    [one] { $count } item can be merged automatically. Review the result before merging.
   *[other] { $count } items can be merged automatically. Review the results before merging.
  }`,
  bulkMoreLeft: 'You can resolve { $count } conflicts at a time. The rest stay in the Inbox.',
  staysDeleted: '{ $title } was deleted in every version, so it stays deleted.',
  bulkAllAlike: 'All versions are identical.',
  onlyChangedFile: 'Keeps the only changed version',
  bulkSave: `{ $count ->
    [one] Resolve { $count } conflict
   *[other] Resolve { $count } conflicts
  }`,
  bulkSaving: 'Merging… Only the versions you reviewed will be replaced.',
  progress: '{ $done } of { $total }',
  progressLabel: 'Progress',
  bulkMerged: `{ $count ->
    [one] { $count } conflict resolved.
   *[other] { $count } conflicts resolved.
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
  empty: 'empty',
  removed: 'removed',
});
