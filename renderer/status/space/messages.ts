import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('space', {
  measuring: 'Calculating disk usage…',
  notMeasured: 'Couldn’t calculate disk usage',
  thisDevice: 'On this device',
  used: 'Ringleaf uses { $used }.',
  usedAndFree: 'Ringleaf uses { $used }. { $free } is available on this disk.',
  records: 'Notes, rows and small files',
  fileParts: 'This device’s share of the team’s large files',
  localCopies: 'Local copies of files',
  searchIndex: 'Search index',
  archives: 'Archived data',
  teamFiles: 'Team files',
  teamFilesHint: 'Sizes are per copy. Content shared between versions is counted once.',
  maybeStale: 'Files stored only on offline devices aren’t included.',
  noFiles: 'No files yet',
  folder: 'Folder',
  current: 'Current',
  earlier: 'Earlier versions',
  inTrash: 'In Trash',
  largest: 'Largest files',
  file: 'File',
  size: 'Size',
  trashTotal: `{ $count ->
    [0] The Trash is empty.
    [one] 1 item in the Trash ({ $size })
   *[other] { $count } items in the Trash ({ $size })
  }`,
  emptyTrash: 'Empty Trash…',
  deleteItem: 'Delete { $name } permanently…',
  deleteSelected: 'Delete selected item permanently…',
  emptyAllTitle: 'Empty the Trash?',
  emptyFolderTitle: 'Empty the Trash for “{ $folder }”?',
  deleteItemTitle: 'Delete “{ $name }” permanently?',
  counting: 'Counting items in the Trash…',
  nothingToEmpty: 'There’s nothing to delete.',
  emptyAmount: `{ $count ->
    [one] 1 item and its version history ({ $size }) will be deleted from every device in the team.
   *[other] { $count } items and their version history ({ $size }) will be deleted from every device in the team.
  }`,
  cannotBeUndone: 'This can’t be undone.',
  emptyPartial: 'Items that are only on offline devices aren’t counted, and stay in the Trash.',
  emptyHint: 'Space is freed once every device has synced. Copies with other names aren’t deleted.',
  deleteForGood: 'Delete permanently',
  emptied: `{ $count ->
    [one] 1 item permanently deleted
   *[other] { $count } items permanently deleted
  }`,
  absentDevice: '{ $name } has been offline for { $days } days.',
  absentMore: `{ $count ->
    [one] 1 more device has been offline for a long time.
   *[other] { $count } more devices have been offline for a long time.
  }`,
  absentAdvice: `{ $count ->
    [one] Deleted files take up space until that device is back online or removed.
   *[other] Deleted files take up space until those devices are back online or removed.
  }`,
  absentUpdate: 'Update Ringleaf on it to sync.',
  absentAskAdmin: 'Ask an admin to remove devices.',
  absentRemoved: '{ $name } removed from the team',
  removeAbsentNamed: 'Remove { $name }…',
  removeAbsent: 'Remove…',
  removeAbsentTitle: 'Remove { $name }?',
  removeAbsentText:
    'This device will lose access to the team and stop syncing. This can’t be undone, and it will need a new invite to rejoin. Until then, any unsynced changes stay on the device.',
  removeAbsentConfirm: 'Remove',
  emptyingProgress: `{ $count ->
    [0] Freeing up to { $size } from the Trash…
    [one] Up to { $size } from the Trash will be freed once { $devices } is online and has synced.
   *[other] Up to { $size } from the Trash will be freed once { $devices } are online and have synced.
  }`,
});
