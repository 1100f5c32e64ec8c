/**
 * Errors that people meet in the window. Errors that only programs meet are plain strings.
 * Numbers are passed as strings, so that HTTP responses do not depend on the system's locale.
 */
import { translator } from '../i18n/translator.ts';

export const t = translator('memberErrors', {
  tooManyPhones: 'There are too many phones. Take back the keys of those that are not used.',
  noSuchPhone: 'There is no such phone.',
  phoneRemovalNotSaved:
    'The phone is out now, but the disk did not keep that for the next start. Make room on it, then take back or add any other phone.',
  phoneChangeNotSaved:
    'The change applies now, but the disk did not keep it for the next start. Make room on it, then repeat the change.',
  noNetworkForPhones:
    'This computer is in no network that a phone could share. Connect it to the Wi-Fi or the cable that the phone uses.',
  cannotListenForPhones: 'Nothing can listen at { $host }: { $why }',
  phoneRemoved: 'This phone is no longer let in.',
  notOnPhones: 'This cannot be done on a phone. Do it on the computer.',
  notInTrash: 'This is not in the Trash.',
  trashChanged: 'The contents of the Trash have changed meanwhile. Nothing was emptied.',
  accessNeedsUpdate: `{ $count ->
    [0] Access cannot be switched on while a device with an older Ringleaf is joining.
    [one] Access cannot be switched on yet. Update Ringleaf on { $names }, and let that device be online once.
   *[other] Access cannot be switched on yet. Update Ringleaf on { $names }, and let those devices be online once.
  }`,
  peopleNeedUpdate: `{ $count ->
    [0] Former names cannot be changed while a device with an older Ringleaf is joining.
   *[other] Former names cannot be changed yet. Update Ringleaf on { $names }, and go online there once.
  }`,
  commentsNeedUpdate: `{ $count ->
    [0] Comments cannot be written while a device with an older Ringleaf is joining.
    [one] Comments cannot be written yet. Update Ringleaf on { $names }, and let that device be online once.
   *[other] Comments cannot be written yet. Update Ringleaf on { $names }, and let those devices be online once.
  }`,
  commentTooLong: 'A comment can have up to { $max } characters. This one has { $length }.',
  quoteTooLong: 'A quote can have up to { $max } characters. This one has { $length }.',
  noSuchComment: 'There is no such comment. It may have been deleted.',
  noRecordToComment: 'There is no such record to comment on. It may have been moved or deleted.',
  trashNeedsUpdate: `{ $count ->
    [0] The Trash cannot be emptied while a device with an older Ringleaf is joining.
    [one] The Trash cannot be emptied yet. Update Ringleaf on { $names }, and let that device be online once.
   *[other] The Trash cannot be emptied yet. Update Ringleaf on { $names }, and let those devices be online once.
  }`,
  notAnArchive: '{ $folder } is no folder of records that were set aside.',
  archiveInUse: 'These records are being read already.',
  archiveEmpty: 'There are no records in { $folder }.',
  exportLacksMoved: `{ $count ->
    [one] "{ $key }" in "{ $bucket }" was moved during the export and could not be found. Try again.
   *[other] "{ $key }" in "{ $bucket }" and other items, { $count } in all, were moved during the export and could not be found. Try again.
  }`,
  exportLacksPart: 'A part of the file "{ $key }" is on none of the devices that can be reached now.',
  importedPartDamaged: 'This part of a file is damaged: its bytes do not match its hash.',
  importNeedsUpdate: `{ $count ->
    [0] The file "{ $key }" has a newer format. It cannot be imported while a device with an older Ringleaf is joining.
    [one] The file "{ $key }" has a newer format. Update Ringleaf on { $names }, let that device be online once, and import again.
   *[other] The file "{ $key }" has a newer format. Update Ringleaf on { $names }, let those devices be online once, and import again.
  }`,
  ownersWentOffline: 'Devices have gone that may have something which nobody else has.',
  partitionsUnreachable: '{ $count } partitions cannot be reached now.',
  listMayBeIncomplete: 'Too few devices are there to be sure that no record is missing.',
  tooManyTransfers: 'Too many exports and imports at once; try again.',
  transferEnded: 'This export or import is over.',
  tooManyKept: 'This device keeps { $max } files and folders already. Keep a whole folder instead of its files.',
  noSuchFileVersion: 'There is no such version, or it is no file.',
  uploadExpired: 'Nobody has begun this upload, or it has expired: begin it again.',
  diskFullDuringUpload: 'The disk of this device has no room for the rest of the file.',
  fileExceedsDisk: 'The file needs { $size } MiB. The disk of this device has room for { $room } MiB.',
  partLacksCopies:
    'Part { $part } of { $parts } of this file has { $copies } of { $needed } copies so far. Another attempt goes on from there.',
  fileTooLarge: 'A file has at most { $max } bytes (2 GiB).',
  fileExceedsQuota:
    '"{ $folder }" may have { $max } MB of files. There is room for { $room } MB, and this file has { $size } MB.',
  versionUnreachable: 'Nobody who answered has this version. Devices that may have it did not answer: { $count }.',
  partGone: 'Part { $part } of { $parts } of this file is no longer there.',
  invalidAddress: 'This is no address of a device. It looks like 192.168.1.20:4001 or /ip4/192.168.1.20/tcp/4001.',
  wrongCharset: 'The file is not wholly in { $charset }, as it claims to be: it may be cut off or damaged.',
  invalidContentType: 'A content type has 1 to 255 printable ASCII characters.',
  malformedValue: 'The value is not well-formed Unicode.',
  moveSourceMissing: 'There is no record with this key.',
  moveSourceOffline: 'The devices that may have this record are offline.',
  moveTargetTaken: 'This title is already taken.',
  moveWouldDropSiblings: 'This record has several versions, and the new folder keeps only one. Merge them first.',
  contextOffline: 'This version was read on a device that cannot be reached now. Read the record again, or try later.',
  moveStillArriving: 'Another move of this record is still arriving. Try again in a moment.',
  noSuchRecord: 'There is no record with this key.',
  recordOffline: 'The devices that may have this record are offline.',
  mergeFirst: 'This key has several versions. Merge them first.',
  fieldsDisputed: 'Resolve the conflict in { $fields } first. You can still edit the other fields.',
  notARecord: 'The value is not a JSON object with unique field names.',
  noReminder: 'The column "{ $field }" has no reminder.',
  noNextDate: 'The next date would be after the year 9999.',
  notACount: 'The field "{ $field }" is not a number, so nothing can be added to it.',
  badAmount: 'The amount for "{ $field }" must be a number with at most 15 digits and 9 decimals.',
  basesNeedUpdate: `{ $count ->
    [0] An editor has to make the team's first export with a base, while no device with an older version of Ringleaf is joining.
   *[other] An export with a base needs a newer version of Ringleaf on { $names }. Update it there, and go online once.
  }`,
  countsNeedUpdate: `{ $count ->
    [0] Counts cannot be changed while a device with an older Ringleaf is joining.
   *[other] Counts would not add up yet. Update Ringleaf on { $names }, and go online there once.
  }`,
  expiryNeedsUpdate: `{ $count ->
    [0] Records cannot expire while a device with an older Ringleaf is joining.
   *[other] Not every device knows that records can expire. Update Ringleaf on { $names }, and go online there once.
  }`,
  expiryWithLww: 'Records cannot expire in a folder where the last write wins (resolution "lww").',
  lwwWithExpiry:
    'Records expire in this folder, so the last write cannot win (resolution "lww"). Remove that rule first.',
  titlesNeedUpdate: `{ $count ->
    [0] Folders cannot get a title while a device with an older Ringleaf is joining.
   *[other] Not every device can show the titles of folders yet. Update Ringleaf on { $names }, and go online there once.
  }`,
  keyFormulasNeedUpdate: `{ $count ->
    [0] A formula with KEY() cannot be saved while a device with an older Ringleaf is joining.
   *[other] Not every device supports KEY() in formulas yet. Update Ringleaf on { $names }, and go online there once.
  }`,
  reminderRulesNeedUpdate: `{ $count ->
    [0] A reminder cannot depend on other columns while a device with an older Ringleaf is joining.
   *[other] Not every device knows reminders that depend on other columns yet. Update Ringleaf on { $names }, and go online there once.
  }`,
  noChoiceColumn: 'There is no column “{ $field }” with choices.',
  noSuchChoice: 'The column has no choice “{ $name }”. It may have been renamed or removed.',
  choiceTaken: 'There already is a choice “{ $name }”.',
  formerChoiceName:
    '“{ $name }” remains a name of the choice “{ $choice }”, because older rows may still have it. Pick another name.',
  choiceNameStored: '“{ $key }” already has the value “{ $name }”. Change that value first, or pick another name.',
  moveToItself: 'The old and the new name are the same.',
  moveIntoItself: 'A folder cannot be moved into itself.',
  folderEmpty: 'There is nothing in this folder.',
  changedMeanwhile: 'It has been changed or moved since.',
  noEarlierVersion: 'No earlier version of this key is kept.',
  laterRegisters: 'A later release of Ringleaf has changed this. Update this device.',
  jobInputLost: 'The input of this job is no longer on this device.',
  backupNotSaved: 'The disk had no room to save this backup, so the restart has ended its restore. Import it again.',
  previewExpired: 'This preview has expired. Start again.',
  noSuchJob: 'This job is unknown. Jobs that have ended are forgotten after seven days.',
  jobHasNoUndo: 'This job has changed nothing that could be undone.',
  mergeBeforeDuplicate: 'This record has several versions. Merge them first.',
  keyWasMoved: 'This key was moved, not deleted.',
  alreadyInTeam: 'This device is in a team already.',
  machineNotSaved: 'Couldn’t save the machine ID. Check that the disk has free space, and try again.',
  nameNotSaved: 'The name counts now, but the disk did not keep it for the next start.',
  pairingWhileLeaving: 'This device lets nobody in any more: it is on its way out of its team.',
  pairingWithoutMdns: 'Nobody nearby can find this device: it was started with --no-mdns. Use an invitation link.',
  tooManyDials: 'Other addresses are being tried; try this one in a moment.',
  addressNotForgotten: 'The disk refuses: at the next start the address is dialled again.',
  noSuchMember: 'No member of the team has this id.',
  malformedName: 'The { $kind } is not well-formed Unicode.',
  controlCharacterInName: 'The { $kind } contains a control character.',
  nameLength: 'A { $kind } has { $min } to { $max } bytes of UTF-8.',
  tooLarge: 'A { $kind } has at most { $max } bytes.',
  noTeam: 'This device is in no team yet: create one, or join with an invite.',
  tooFewAnswers: '{ $needed } answers were needed, { $acks } came.',
  tooFewAnswersButStored: '{ $needed } answers were needed, { $acks } came; { $durable } on disk, so it may survive.',
  partUnreachable: 'Part { $part } of { $parts } of this file cannot be fetched now.',
  partOnOfflineDevices:
    'Part { $part } of { $parts } of this file is on devices that cannot be reached now: { $names }.',
  partOnNoDevice: 'Part { $part } of { $parts } of this file is on none of the devices that can be reached now.',
  invalidAdmission: 'The answer of the inviter is not sound.',
  importUnreadable:
    'An import cannot be continued or undone, because its record is unreadable or from a newer Ringleaf. It is kept in { $path }. Update Ringleaf, or delete that folder if you do not need it.',
  jobUnreadable:
    'A job cannot be continued or undone, because its record is unreadable or from a newer Ringleaf. It is kept in { $path }. Update Ringleaf, or delete that folder if you do not need it.',
  teamCopyUnreadable:
    'A copy to another team cannot be continued or undone, because its record is unreadable or from a newer Ringleaf. It is kept in { $path }. Update Ringleaf, or delete that folder if you do not need it.',
  workingCopyUnreadable:
    'Changes to the files in { $path } do not reach the team, because their record is unreadable or from a newer Ringleaf. Update Ringleaf, or add those files again and delete that folder.',
  settingsUnreadable:
    'The settings in { $path } do not apply, because the file is unreadable or from a newer Ringleaf. It is kept. Update Ringleaf, or make those settings again and delete that file.',
  hintsFull:
    "This device keeps { $size } MiB for devices that are away, as much as it may, and takes no more of others' changes for them. What is written here is kept all the same. It has room again once one of them is back, or was removed from the team.",

  // The engine and the network give their reasons in English. Translations add a summary.
  writeTooLarge: '{ $reason }',
  overloaded: '{ $reason }',
  diskReadOnly: '{ $reason }',
  quarantined: '{ $reason }',
  inviteInvalid: '{ $reason }',
  inviteRefused: '{ $reason }',
  inviterUnreachable: '{ $reason } { $advice }',
});
