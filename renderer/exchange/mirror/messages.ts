import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('mirrorWindow', {
  heading: 'Mirror',
  title: 'Mirror “{ $folder }”',
  introReader:
    'Keep an up-to-date copy of this folder as regular files on this computer. Changes you make to those files don’t sync to the team.',
  intro: 'Mirror these notes and files to a folder on this computer to use them in any app. Changes sync both ways.',
  joinHint:
    'Any files already in that folder will be added to “{ $folder }” and shared with the team, except those that a .gitignore or .ringleafignore file there excludes.',
  diskFolder: 'Folder on this computer',
  open: 'Set up mirror…',
  manage: 'Manage mirror…',
  start: 'Start mirroring',
  stop: 'Stop mirroring',
  stopHint: 'If you stop mirroring, nothing is deleted from the team or this computer.',
  stopped: 'Stopped mirroring “{ $folder }”',
  cancel: 'Cancel',
  done: 'Done',
  syncing: 'Syncing…',
  synced: 'Up to date',
  partly: `{ $count ->
    [one] Up to date, except for 1 item
   *[other] Up to date, except for { $count } items
  }`,
  waiting: `{ $count ->
    [one] Up to date, except for 1 open file
   *[other] Up to date, except for { $count } open files
  }`,
  waitingFiles: 'Open files',
  waitingFile: 'Open in another app. It will update when you close it.',
  release: 'Update anyway',
  releaseFile: 'Update anyway: { $name }',
  releaseHint:
    'If the app crashed, update the file anyway. Your next save then creates a conflict, which keeps both versions.',
  paused: 'Paused',
  failed: 'Couldn’t sync',
  files: `{ $count ->
    [one] 1 file
   *[other] { $count } files
  }`,
  conflicts: `{ $count ->
    [one] 1 file has “conflict” in its name. Delete the version you don’t want, or resolve it in Conflicts.
   *[other] { $count } files have “conflict” in their names. Delete the versions you don’t want, or resolve them in Conflicts.
  }`,
  problems: 'Sync issues',
  more: 'and { $count } more',
  folderMissing: 'The folder { $dir } is missing or was replaced.',
  folderMissingHint:
    '“{ $folder }” hasn’t changed. If the folder is on an external drive, connect the drive and syncing will resume automatically.',
  manyDeleted: `{ $count ->
    [one] 1 more file is missing from { $dir }.
   *[other] { $count } files are missing from { $dir }.
  }`,
  manyDeletedHint: 'Syncing of “{ $folder }” is paused until you choose what to do.',
  folderDeleted: '“{ $folder }” was deleted, so its mirror is paused.',
  folderDeletedHint:
    'Synced files are removed from { $dir }, and nothing you save there is shared. Syncing will resume if the folder is restored.',
  reset: 'The mirror in { $dir } is paused because its sync history was lost.',
  resetHint: 'If you continue, you’ll be asked before sharing any file that differs from “{ $folder }”.',
  newFiles: `{ $count ->
    [one] “{ $folder }” is syncing again, but 1 file in { $dir } hasn’t been shared.
   *[other] “{ $folder }” is syncing again, but { $count } files in { $dir } haven’t been shared.
  }`,
  newFilesHint: `{ $count ->
    [one] It stays on this computer unless you share it.
   *[other] They stay on this computer unless you share them.
  }`,
  examples: `{ $reason ->
    [new-files] Not shared: { $names }
   *[other] Missing: { $names }
  }`,
  examplesAndMore: `{ $reason ->
    [new-files] Not shared: { $names } and { $count } more
   *[other] Missing: { $names } and { $count } more
  }`,
  openTrash: 'Open Trash',
  share: 'Share with team',
  keep: 'Don’t share',
  decide: 'Review…',
  restore: 'Restore files',
  resume: 'Continue with this folder',
  delete: 'Delete for everyone',
  failedBanner: 'Couldn’t sync “{ $folder }” with { $dir }.',
  show: 'View details',
});
