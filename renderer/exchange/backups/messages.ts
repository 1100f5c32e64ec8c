import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('backups', {
  backups: 'Backups',
  off: 'Backups are off',
  offHint: 'Back up all team data to a folder every day, for example on an external drive.',
  setUp: 'Set up backups…',
  last: 'Last backup: { $time }',
  none: 'No backups yet',
  running: 'Backing up…',
  runningCount: `{ $count ->
    [one] Backing up… 1 item so far
   *[other] Backing up… { $count } items so far
  }`,
  failed: 'Backup failed',
  checked: 'Backup verified.',
  checkedUntilSignOff: `{ $count ->
    [one] Backup verified. Changes from 1 offline device are included up to its last known shutdown or sleep.
   *[other] Backup verified. Changes from { $count } offline devices are included up to their last known shutdown or sleep.
  }`,
  lastIncomplete: 'This backup is incomplete. Devices that may have newer changes were offline.',
  withoutContents: `{ $count ->
    [one] This backup is incomplete. 1 file wasn’t available on any online device.
   *[other] This backup is incomplete. { $count } files weren’t available on any online device.
  }`,
  where: 'Backs up daily to { $dir }',
  whereEncrypted: 'Backs up daily to { $dir }, protected with a passphrase',
  runNow: 'Back up now',
  change: 'Change…',
  switchOff: 'Turn off',
  switchedOff: 'Backups turned off. Existing backups were kept.',
  folder: 'Backup folder',
  keep: 'Backups to keep',
  keepHint: 'Keeps recent daily backups, then weekly and monthly ones.',
  keepInvalid: 'Enter a whole number from 1 to { $max }.',
  protect: 'Protect with a passphrase',
  passphrase: 'Passphrase',
  newPassphrase: 'New passphrase',
  repeatPassphrase: 'Confirm passphrase',
  passphraseHint: 'Write down your passphrase. Backups can’t be opened without it.',
  passphraseKept: 'Leave blank to keep the current passphrase.',
  passphraseShort: 'Enter at least { $min } characters.',
  passphrasesDiffer: 'Passphrases don’t match.',
  earlierStay: 'Existing backups stay unchanged in their folder until you delete them.',
  askEncryption: 'This computer is encrypted, but its backups aren’t.',
  addPassphrase: 'Add passphrase…',
  keepUnencrypted: 'Keep unencrypted',
  askPlain: 'Your backups are now encrypted. Earlier backups can still be read without the passphrase.',
  deletePlain: 'Delete earlier backups…',
  keepPlain: 'Keep them',
  deletePlainTitle: 'Delete unencrypted backups?',
  deletePlainText:
    'The backups in this location will be permanently deleted, and you won’t be able to restore from those dates. Your encrypted backups will be kept.',
  deletePlainIncomplete: 'Your latest encrypted backup is incomplete. The earlier backups may contain data it lacks.',
  deletePlainConfirm: 'Delete permanently',
  plainDeleted: 'Unencrypted backups deleted.',
  folderNeeded: 'Enter the full path to a folder.',
  save: 'Save and back up',
  listed: `{ $count ->
    [one] 1 backup in this folder
   *[other] { $count } backups in this folder
  }`,
  incomplete: 'Incomplete',
  restore: 'Restore from backup…',
  restoreTitle: 'Restore from backup',
  restoreHint: 'You’ll see a preview before anything is restored.',
  day: 'Backup date',
  noneFound: 'No backups found in this folder.',
  proceed: 'Continue',
  statusHeading: 'Backup',
  noDailyBackup: 'Daily backups are off on this device',
  openSettings: 'Settings',
});
