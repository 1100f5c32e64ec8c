/**
 * Errors that people meet in the window. Errors that only programs meet are plain strings.
 * Numbers are passed as strings, so that HTTP responses do not depend on the system's locale.
 */
import { translator } from '../i18n/translator.ts';

export const t = translator('memberErrors', {
  tooManyPhones: 'You’ve reached the limit for connected phones. Revoke access for any you no longer use.',
  noSuchPhone: 'Couldn’t find this phone.',
  phoneRemovalNotSaved:
    'Access was revoked, but the change couldn’t be saved and won’t survive a restart. Free up disk space, then add or revoke any other phone to save it.',
  phoneChangeNotSaved:
    'Couldn’t save this change, so it only applies until Ringleaf restarts. Free up disk space and try again.',
  noNetworkForPhones:
    'This computer isn’t on a network that a phone can reach. Connect it to the same network as the phone.',
  cannotListenForPhones: 'Couldn’t accept connections on { $host }: { $why }',
  phoneRemoved: 'This phone no longer has access.',
  notOnPhones: 'This isn’t available on a phone. Use your computer instead.',
  notInTrash: 'This item isn’t in the Trash.',
  trashChanged: 'The Trash has changed, so nothing was deleted. Review it and try again.',
  commentTooLong: 'A comment can have up to { $max } characters. This one has { $length }.',
  quoteTooLong: 'A quote can have up to { $max } characters. This one has { $length }.',
  noSuchComment: 'Couldn’t find this comment. It may have been deleted.',
  noRecordToComment: 'Couldn’t find the item to comment on. It may have been moved or deleted.',
  notAnArchive: '{ $folder } isn’t a Ringleaf archive folder.',
  archiveInUse: 'This archive is already being read.',
  archiveEmpty: 'The archive in { $folder } is empty.',
  exportLacksMoved: `{ $count ->
    [one] "{ $key }" in "{ $bucket }" was moved during the export and couldn’t be found. Try again.
   *[other] "{ $key }" in "{ $bucket }" and other items ({ $count } in total) were moved during the export and couldn’t be found. Try again.
  }`,
  exportLacksPart: 'Part of the file "{ $key }" isn’t on any online device.',
  importedPartDamaged: 'Part of a file is damaged and doesn’t match its checksum.',
  ownersWentOffline: 'Some devices went offline and may have data that no other device has.',
  partitionsUnreachable: 'Some data is unavailable right now (unreachable partitions: { $count }).',
  listMayBeIncomplete: 'Some items may be missing because too few devices are online.',
  tooManyTransfers: 'Too many exports and imports are running. Try again in a moment.',
  transferEnded: 'This export or import has already ended.',
  tooManyKept:
    'You can keep up to { $max } files and folders on this device. Keep a whole folder instead of individual files.',
  noSuchFileVersion: 'This version doesn’t exist or isn’t a file.',
  uploadExpired: 'This upload has expired or doesn’t exist. Start it again.',
  diskFullDuringUpload: 'There isn’t enough disk space on this device for the rest of the file.',
  fileExceedsDisk: 'This file needs { $size } MiB, but only { $room } MiB is available on this device.',
  partLacksCopies:
    'Part { $part } of { $parts } of this file has only { $copies } of { $needed } copies. Try again to resume the upload.',
  fileTooLarge: 'Files can be up to 2 GiB ({ $max } bytes).',
  fileExceedsQuota: 'This file is { $size } MB, but "{ $folder }" has only { $room } MB left of its { $max } MB limit.',
  versionUnreachable:
    'This version isn’t on any online device. Devices that may have it but didn’t respond: { $count }.',
  partGone: 'Part { $part } of { $parts } of this file no longer exists.',
  invalidAddress: 'Enter an address such as 192.168.1.20:4001 or /ip4/192.168.1.20/tcp/4001.',
  wrongCharset: 'This file isn’t valid { $charset }. It may be incomplete or damaged.',
  invalidContentType: 'A content type must have 1 to 255 printable ASCII characters.',
  malformedValue: 'The value is not well-formed Unicode.',
  moveSourceMissing: 'Couldn’t find the item to move.',
  moveSourceOffline: 'The devices that may have this item are offline.',
  moveTargetTaken: 'This title is already taken.',
  moveWouldDropSiblings:
    'This item has a conflict, and the destination folder keeps only one version. Resolve the conflict first.',
  contextOffline: 'This version came from a device that’s now unreachable. Reload the item or try again later.',
  moveStillArriving: 'An earlier move of this item is still syncing. Try again in a moment.',
  repairUnproven: 'This item has changes that couldn’t be merged automatically. Resolve its conflict first.',
  noSuchRecord: 'Couldn’t find this item.',
  recordOffline: 'The devices that may have this item are offline.',
  mergeFirst: 'This item has conflicting versions. Resolve the conflict first.',
  fieldsDisputed: 'Resolve the conflict in { $fields } first. You can still edit the other fields.',
  notARecord: 'The value is not a JSON object with unique field names.',
  noReminder: 'The column "{ $field }" has no reminder.',
  noNextDate: 'The next date would be after the year 9999.',
  notACount: 'Can’t add to "{ $field }" because it isn’t a number.',
  badAmount: 'The amount for "{ $field }" must be a number with at most 15 digits and 9 decimal places.',
  expiryWithLww: 'Automatic deletion isn’t available in a folder where the last write wins (resolution "lww").',
  lwwWithExpiry: 'Turn off automatic deletion in this folder before switching to last write wins (resolution "lww").',
  noChoiceColumn: 'Couldn’t find a choice column named “{ $field }”.',
  noSuchChoice: 'Couldn’t find the choice “{ $name }”. It may have been renamed or removed.',
  choiceTaken: 'A choice named “{ $name }” already exists.',
  formerChoiceName:
    '“{ $name }” is a former name of “{ $choice }”, and older rows may still use it. Choose another name.',
  choiceNameStored: '“{ $key }” already has the value “{ $name }”. Change that value first or choose another name.',
  stillIndexing: 'Ringleaf is still indexing. Try again in a moment.',
  moveToItself: 'The new name is the same as the current name.',
  moveIntoItself: 'A folder can’t be moved into itself.',
  folderEmpty: 'This folder is empty.',
  changedMeanwhile: 'This item has since been changed or moved.',
  formerNameKept: 'The row was renamed, but “{ $field }” still has the former name. Edit that cell.',
  noEarlierVersion: 'No earlier version of this item is available.',
  laterRegisters: 'This was changed in a newer version of Ringleaf. Update Ringleaf on this device.',
  jobInputLost: 'The data for this job is no longer on this device.',
  backupNotSaved:
    'Couldn’t resume the restore after restarting because there wasn’t enough disk space to save the backup. Import it again.',
  previewExpired: 'This preview has expired. Start again.',
  noSuchJob: 'Couldn’t find this job. Finished jobs are removed after 7 days.',
  jobHasNoUndo: 'This job has no changes to undo.',
  mergeBeforeDuplicate: 'This item has conflicting versions. Resolve the conflict first.',
  keyWasMoved: 'This item was moved, not deleted.',
  alreadyInTeam: 'This device is already in a team.',
  machineNotSaved: 'Couldn’t save the machine ID. Check that the disk has free space, and try again.',
  nameNotSaved: 'Couldn’t save the name, so it only applies until Ringleaf restarts.',
  pairingWhileLeaving: 'This device can’t add devices while it’s leaving the team.',
  pairingWithoutMdns:
    'Nearby devices can’t find this device because Ringleaf was started with --no-mdns. Use an invite link instead.',
  tooManyDials: 'Ringleaf is still connecting to other addresses. Try again in a moment.',
  addressNotForgotten: 'Couldn’t save this change to disk. The address will be used again after Ringleaf restarts.',
  noSuchMember: 'No team member has this ID.',
  malformedName: 'The { $kind } is not well-formed Unicode.',
  controlCharacterInName: 'The { $kind } contains a control character.',
  nameLength: 'The { $kind } must be { $min } to { $max } bytes long in UTF-8.',
  tooLarge: 'The { $kind } must be at most { $max } bytes.',
  noTeam: 'This device isn’t in a team yet. Create one or join with an invite.',
  tooFewAnswers: 'Not enough devices responded ({ $acks } of { $needed } needed).',
  recordDamaged:
    'This record is damaged on this device, and not enough other copies are available ({ $acks } of { $needed } needed). Bring another device with a copy online, or restore the record from a backup.',
  tooFewAnswersButStored:
    'Not enough devices responded ({ $acks } of { $needed } needed). The change may still take effect (copies saved: { $durable }).',
  removeIfLost: `{ $count ->
    [one] { $names } is offline, and a new device is still joining. If { $names } is lost or broken, remove it in Team or with "ringleaf remove" to restore the quorum.
   *[other] { $names } are offline, and a new device is still joining. If they are lost or broken, remove them in Team or with "ringleaf remove" to restore the quorum.
  }`,
  partUnreachable: 'Couldn’t download part { $part } of { $parts } of this file. Try again later.',
  partOnOfflineDevices: 'Part { $part } of { $parts } of this file is on devices that are offline: { $names }.',
  partOnNoDevice: 'Part { $part } of { $parts } of this file isn’t on any online device.',
  invalidAdmission: 'The inviting device sent an invalid response.',
  importUnreadable:
    'Couldn’t resume or undo an import because its data in { $path } is unreadable or from a newer version of Ringleaf. Update Ringleaf, or delete that folder if you don’t need it.',
  connectionLimit:
    'This team needs more than the { $max } connections that this device allows, so reads may be stale. Remove unused devices, or raise a low limit on open files.',
  jobUnreadable:
    'Couldn’t resume or undo a job because its data in { $path } is unreadable or from a newer version of Ringleaf. Update Ringleaf, or delete that folder if you don’t need it.',
  teamCopyUnreadable:
    'Couldn’t resume or undo a copy to another team because its data in { $path } is unreadable or from a newer version of Ringleaf. Update Ringleaf, or delete that folder if you don’t need it.',
  workingCopyUnreadable:
    'Changes to the files in { $path } aren’t syncing because their sync data is unreadable or from a newer version of Ringleaf. Update Ringleaf, or add the files again and delete that folder.',
  settingsUnreadable:
    'Couldn’t load the settings in { $path } because the file is unreadable or from a newer version of Ringleaf. Update Ringleaf, or reapply the settings and delete that file.',
  hintsFull:
    'This device has reached its { $size } MiB limit for changes queued for offline devices, and won’t queue more from teammates. Your own changes are still saved. Space is freed when an offline device reconnects or is removed from the team.',

  // The engine and the network give their reasons in English. Translations add a summary.
  writeTooLarge: '{ $reason }',
  overloaded: '{ $reason }',
  diskReadOnly: '{ $reason }',
  quarantined: '{ $reason }',
  inviteInvalid: '{ $reason }',
  inviteRefused: '{ $reason }',
  inviterUnreachable: '{ $reason } { $advice }',
});
