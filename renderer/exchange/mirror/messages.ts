import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('mirrorWindow', {
  heading: 'Folder on this computer',
  title: 'Keep “{ $folder }” in step',
  introReader:
    'Ringleaf keeps a copy of this folder as ordinary files on this computer. What you change in those files does not reach the team.',
  intro:
    'Its notes and files also stay in a folder on this computer, where any program can use them. Changes go both ways.',
  joinHint:
    'Files that are already in that folder are added to “{ $folder }”, for the whole team. To keep some out, first list them there in a file .ringleafignore.',
  diskFolder: 'Folder on this computer',
  open: 'Keep in step…',
  manage: 'Show or stop…',
  start: 'Keep in step',
  shareTitle: 'Share all files with the team?',
  shareAll: 'Share all files',
  stop: 'Stop',
  stopHint: 'If you stop, everything stays in the team and in that folder.',
  stopped: '“{ $folder }” is no longer kept in step.',
  cancel: 'Cancel',
  done: 'Done',
  syncing: 'Updating…',
  synced: 'In step',
  partly: `{ $count ->
    [one] In step, except for one item
   *[other] In step, except for { $count } items
  }`,
  paused: 'Paused',
  failed: 'Not in step',
  files: `{ $count ->
    [one] One file
   *[other] { $count } files
  }`,
  conflicts: `{ $count ->
    [one] One file has “conflict” in its name. Delete the version that you do not want, or choose in the Inbox.
   *[other] { $count } files have “conflict” in their names. Delete the versions that you do not want, or choose in the Inbox.
  }`,
  problems: 'Not in step',
  more: 'and { $count } more',
  folderMissing: 'The folder { $dir } is missing or was replaced.',
  folderMissingHint: '“{ $folder }” is unchanged. If the folder is on a drive, connect it, and this goes on by itself.',
  manyDeleted: `{ $count ->
    [one] One more file is gone from { $dir }.
   *[other] { $count } files are gone from { $dir }.
  }`,
  manyDeletedHint: '“{ $folder }” is not kept in step until you decide.',
  examples: 'Missing: { $names }',
  examplesAndMore: 'Missing: { $names } and { $count } more',
  decide: 'Decide…',
  restore: 'Bring the files back',
  resume: 'Continue with this folder',
  delete: 'Delete in the team too',
  failedBanner: '“{ $folder }” is not in step with { $dir }.',
  show: 'Show',
});
