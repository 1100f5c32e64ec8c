import { translator } from '../i18n/translator.ts';

export const t = translator('mirroring', {
  notAbsolute: 'Enter the full path to a folder.',
  notAFolder: '{ $dir } isn’t a folder and couldn’t be created.',
  dataFolder: 'This folder overlaps Ringleaf’s data folder. Choose a different folder.',
  overlaps: 'This folder overlaps the mirror at { $dir }. Choose a different folder.',
  hasOther: '“{ $bucket }” is already mirrored to { $dir }. Stop that mirror first.',
  none: '“{ $bucket }” isn’t mirrored on this computer.',
  paused: 'The mirror is paused. Review it to resume syncing.',
  unanswered: 'Review the mirror to choose whether to share this file.',
  resuming: 'Waiting to sync.',
  noQuestion: 'This mirror has no matching question to answer. Check its current status.',
  folderDeleted: 'This folder was deleted. Restore it from the Trash to resume syncing, or stop the mirror.',
  kept: 'You chose not to share this file. To share it, add ! followed by its name to .ringleafignore.',
  lastWriterWins: 'Can’t mirror “{ $bucket }” because it keeps only the latest save, so changes could be lost.',
  notAFile: 'Links and special files are skipped.',
  strayCopy: 'This is a copy from an earlier conflict. Rename it to add it to the team.',
  unknownToTeam: 'No online device has this version. Save the file again to add it.',
  departed:
    'This item was moved to another team, so your changes are only on this computer. Move the file out of the folder, or rename it to share it with this team.',
  bucketMoved:
    'The folder is moving or has moved to { $to }. Your files are unchanged. Restart the mirror to keep using the old folder.',
  notReadable: 'The devices that have this item are offline.',
  listIncomplete: 'Some files may be missing because the devices that have them are offline.',
  notUnicode: 'The name contains invalid characters. Rename the item.',
  hasBackups: 'Ringleaf backups in this folder are skipped.',
  locked: 'This file is open in another app. Close it to sync.',
  inUse: 'This file is open in another app. The team’s changes will sync when you close it.',
  databaseInUse:
    'This database is in use. The team’s changes will sync when its app closes it. If no app has it open, open it for editing and close it again.',
  unpaired: 'Skipped because this file belongs to a different version of its database.',
  notWaiting: '“{ $path }” has no lock to release. Check the mirror’s current status.',
  evicted: 'iCloud removed this file from this computer. Download it from iCloud to resume syncing.',
  maybeEvicted:
    'This file may have been moved, so the team’s copy was kept. To resume syncing, download the item with this name from iCloud.',
  temporary:
    'Skipped because the name looks like a temporary file. To share the file, rename it or add ! followed by its name to .ringleafignore.',
  rulesNotUtf8: 'Couldn’t read .ringleafignore because of its encoding. Save it as UTF-8.',
  rulesUnreadable: 'Couldn’t read .ringleafignore. Make sure it’s a regular file stored on this computer.',
  noRoom: 'Not enough disk space for this file.',
  changesFailed: `{ $count ->
    [one] Couldn’t sync 1 change.
   *[other] Couldn’t sync { $count } changes.
  }`,
  diskError: 'The disk reported an error: { $reason }',
});
