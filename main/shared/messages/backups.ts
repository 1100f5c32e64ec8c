import { translator } from '../i18n/translator.ts';

export const t = translator('daily-backups', {
  failed: 'Backup failed. { $reason }',
  old: 'No backup in { $days } days.',
  incomplete: 'No complete backup in { $days } days. Bring the team’s other devices online, then back up again.',
  notSetUp: 'Backups are off. Choose a backup folder first.',
  choiceNeeded:
    'This device is encrypted, so its backups need a passphrase. Set one with --encrypt true ("passphrase" over HTTP), or choose unencrypted backups with --encrypt false ("passphrase": null).',
  noPlainSets: 'There are no unencrypted backups that an encrypted backup has replaced.',
  plainMissing: 'Couldn’t find the unencrypted backups in { $dir }. Connect the drive and try again.',
  encryptedLacksFiles:
    'The last encrypted backup lacks the contents of some files, so nothing was deleted. Back up again while the devices that have them are online.',
  encryptedMissing:
    'The last encrypted backup in { $dir } is missing or damaged, so nothing was deleted. Back up again first.',
  restoring: 'A backup is being restored. Try again when that has finished.',
  noSuchFolder: 'Couldn’t find the folder { $dir }. Connect its drive or create the folder.',
  insideDataFolder: 'The backup folder must be outside Ringleaf’s data folder.',
  folderMissing: 'Couldn’t find the backups in { $dir }. Connect the drive or choose the folder again.',
  diskFull: 'The disk containing { $dir } is full. Earlier backups are intact. Free up space or choose another folder.',
  notWritable: 'Ringleaf doesn’t have permission to write to { $dir }.',
  diskFailed: 'The drive containing { $dir } reported an error ({ $reason }).',
  notVerified: 'Couldn’t verify the backup. The drive may be failing.',
  unexpected: 'An unexpected error occurred. See the log for details.',
  otherTeam: 'Backups were set up before this device joined its current team. Choose the backup folder again.',
  settingsUnreadable: 'Couldn’t read the backup settings. Choose the backup folder again.',
  laterFormat: 'The backups in { $dir } were created by a newer version of Ringleaf. Update Ringleaf.',
  noSuchBackup: 'Couldn’t find the backup { $file }.',
  unreadable: 'Couldn’t read the backup { $file } ({ $reason }).',
  damaged: 'The backup { $file } is damaged or was modified. Choose a different backup.',
  salvageable:
    'The backup { $file } is damaged or was modified. Choose a different backup, or restore the undamaged data with --salvage ("salvage": true over HTTP). A dry run with that option lists the lost data.',
  passphraseNeeded: 'This backup is encrypted. Enter its passphrase.',
  wrongPassphrase: 'Incorrect passphrase for this backup.',
  keyUnreadable: 'Couldn’t open the backup because its key file { $file } is missing or damaged.',
  finding: 'Backups need attention',
  findingTodo: 'Open Settings and choose “Back up now”, or run "ringleaf backups run".',
});
