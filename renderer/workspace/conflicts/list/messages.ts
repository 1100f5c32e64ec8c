import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('conflictList', {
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
  unknown: 'unknown',
  empty: 'empty',
  removed: 'removed',
  leftOut: 'cleared',
  undo: 'Undo',
  save: 'Save',
});
