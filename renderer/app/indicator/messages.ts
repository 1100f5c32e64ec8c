import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('indicator', {
  title: 'Sync, backups and jobs',
  status: 'Status',
  connected: 'Connected',
  notConnected: 'Not connected',
  computerRemoved: 'Computer removed from team',
  checkDevices: 'Check offline devices',
  away: '{ $name } is offline',
  indirect: 'No connection to { $name }',
  catchUp: '{ $name } will sync later',
  changePlace: `{ $kind ->
    [deletion] Deleted from { $folder }
    [comments] Comments
    [folder] Settings
    [table] Columns or settings
   *[edit] { $folder }
  }`,
  moreChanges: 'and { $count } more',
  checkBackup: 'Check backup',
  keepEverywhere: 'Keep everything on every device?',
  updateAvailable: 'Update available',
  uploads: `{ $state ->
    [paused] Upload paused
    [failed] Upload failed
   *[running] Uploading…
  }`,
  uploadsHint: `{ $state ->
    [running] Keep this window open until your files are uploaded.
   *[other] Some files aren’t uploaded yet. Resume or cancel their uploads before you close this window.
  }`,
  filesAdded: `{ $count ->
    [one] 1 file added
   *[other] { $count } files added
  }`,
  undoing: 'Undoing',
  jobsRunning: '{ $count } jobs running',
  progress: `{ $total ->
    [0] { $name }…
   *[other] { $name }: { $done } of { $total }
  }`,
});
