import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('client', {
  encoding: 'Encoding of the text',
  guessedEncoding: 'As it was guessed',

  textTooLong: 'A text has at most 1 MB. Take it apart, or add it to the folder as a file.',
  timedOut: 'Ringleaf did not answer in time.',
  unknownError: 'Something went wrong.',

  BAD_REQUEST: 'The input is not valid.',
  CONTEXT_MISMATCH: 'This change belongs to another note. Open the note again.',
  NOT_LATER: 'A later version exists, so this one was not saved.',
  UNAUTHORIZED: 'This window has no access. Open Ringleaf again.',
  FORBIDDEN: 'That is not allowed.',
  NOT_FOUND: 'It was not found.',
  METHOD_NOT_ALLOWED: 'That is not possible here.',
  VALUE_TOO_LARGE: 'That is too large.',
  CONTEXT_REQUIRED: 'Open it again before you delete it.',
  OVERLOADED: 'Ringleaf is busy. Try again in a moment.',
  QUORUM_UNREACHABLE: 'Too few devices are reachable.',
  NO_TEAM: 'This device is in no team.',
  STORE_READ_ONLY: 'This device cannot save at the moment.',
  CONVERTING: 'This computer is encrypting or decrypting its data.',
  TEAM_UNAVAILABLE: 'This team is not open.',
  QUARANTINED: 'This device is locked, because a copy of its data folder runs elsewhere.',
  ALREADY_IN_TEAM: 'This device is in a team already.',
  FOREIGN_RECORDS: 'This device has records of another team.',
  INVITE_INVALID: 'This invitation is not valid. Check that it is complete and has not expired.',
  INVITE_REFUSED: 'The invitation was refused.',
  HAS_SIBLINGS: 'This record has several versions. Merge them first.',
  KEY_EXISTS: 'This title is already taken.',
  CHANGED_MEANWHILE: 'It has been changed or moved since.',
  PRECONDITION_FAILED: 'The record is not in the expected state.',
  INVITE_USED: 'This invitation was used already. Ask for a new one.',
  INVITER_UNREACHABLE:
    'The inviting device is not reachable. It has to be on, and in the same network or reachable through a relay.',
  NEEDS_UPDATE: 'Update Ringleaf on all devices first.',
  CURSOR_EXPIRED: 'These changes are no longer available.',
  PARTIAL_FEED: 'This device has only a part of the records.',
  MDNS_OFF: 'Discovery of nearby devices is turned off. Use an invitation.',
  CANNOT_LISTEN: 'Ringleaf cannot accept connections at this address.',
  KEYCHAIN_UNAVAILABLE: 'The keychain is not available.',
  NOT_YET: 'That is not possible yet.',
  INTERNAL: 'An internal error occurred.',

  deviceUnreachable: '{ $device } is not reached.',
  computerUnreachable: 'The computer with your notes is not reached.',
  stopped: 'Ringleaf has stopped on this computer.',

  nameMissing: `{ $kind ->
    [bucket] Give the bucket a name.
   *[key] Give the key a name.
  }`,
  earlierFolder: '{ $name } (earlier)',
  ambiguousFolder: 'Several folders have that name. Type one of these: { $names }.',
  nameHasSpace: 'It begins or ends with a space.',
  nameTooLong: 'That is { $bytes } bytes; at most { $max } fit.',

  layerProcess: 'Ringleaf',
  layerFolder: 'Data folder',
  layerDisk: 'Disk',
  layerTeam: 'Team',
  layerNetwork: 'Network',
  layerVpn: 'VPN',
  layerRelay: 'Relay',
  layerMdns: 'Discovery (mDNS)',
  layerFirewall: 'Firewall or Wi-Fi isolation',
  layerAddress: 'Address',
  layerAdmission: 'Admission',
  layerClock: 'Clock',
  layerSync: 'Sync',
  layerRelease: 'Version',
  severityOk: 'Well',
  severityNote: 'Note',
  severityWarning: 'Look at this',
  severityProblem: 'Problem',
  milliseconds: '{ $amount } ms',
  seconds: '{ $amount } s',
  clockAgrees: 'agrees',
  clockAhead: '{ $span } ahead',
  clockBehind: '{ $span } behind',
  clockAheadWarning: 'The clock of { $device } is { $span } ahead of this one: times of its changes are shown wrong.',
  clockBehindWarning: 'The clock of { $device } is { $span } behind this one: times of its changes are shown wrong.',

  historyPartial: `{ $count ->
    [one] { $devices } could not be asked. It may keep versions that are not listed here.
   *[other] { $devices } could not be asked. They may keep versions that are not listed here.
  }`,
  historyStale: `{ $count ->
    [one] { $devices } could not be asked. It may have newer changes, and keep versions that are not listed here.
   *[other] { $devices } could not be asked. They may have newer changes, and keep versions that are not listed here.
  }`,
  historyCut: 'There are older versions than one answer holds.',
  historyFull: `What was before these may be gone: each device keeps { $versions ->
    [one] the last version
   *[other] the last { $versions } versions
  } that it saw replaced, and older ones further and further apart, for { $days ->
    [one] one day
   *[other] { $days } days
  }.`,
  historyRule: `Each device keeps { $versions ->
    [one] the last version
   *[other] the last { $versions } versions
  } that it saw replaced, and older ones further and further apart, for { $days ->
    [one] one day
   *[other] { $days } days
  }.`,
  historyOff: 'This folder keeps no earlier versions',
  historyOffHint: 'How many are kept is a setting of the folder. What is kept from now on shows here.',
  historyUnreachable: 'No earlier version at hand',
  historyUnreachableHint: 'Those who could be asked keep none. Others may, once they are back.',
  historyExpired: 'No earlier version is left',
  historyExpiredHint: 'What was deleted is kept nowhere any more.',
  historyEmpty: 'No earlier version',
  historyEmptyHint: 'Nothing was replaced yet, or it is too long ago.',
  listOfAll: '{ $names } and { $last }',
  listOfSome: '{ $names } and { $count } more',
  nobody: 'nobody',

  exportMaybeStale: `{ $count ->
    [0] It may lack the latest work from devices that are off.
    [one] It may lack the latest work from { $devices }, which is off or out of reach.
   *[other] It may lack the latest work from { $devices }, which are off or out of reach.
  }`,
  exportWithoutContents: `{ $count ->
    [one] Of one file it has the name alone.
   *[other] Of { $count } files it has the names alone.
  }`,
  notCompared: `The latest work from { $devices }, which { $count ->
    [one] is
   *[other] are
  } off or out of reach, is not known here. It is kept, and may stand beside this.`,
  lineOnOfflineDevices: `{ $count ->
    [one] It is kept on { $devices }, which is off or out of reach. Import the file again when that device is back.
   *[other] It is kept on { $devices }, which are off or out of reach. Import the file again when one of them is back.
  }`,

  today: `{ $position ->
    [inside] today, { $time }
   *[start] Today, { $time }
  }`,
  yesterday: `{ $position ->
    [inside] yesterday, { $time }
   *[start] Yesterday, { $time }
  }`,
  unknownTime: `{ $position ->
    [inside] unknown time
   *[start] Unknown time
  }`,

  backupDamaged: 'This backup is damaged. The rest can be restored, and another day’s backup may have what is lost.',
  backupUnverified:
    'This backup is damaged, and Ringleaf cannot check the rest. More may be lost, and a restored value may be altered. Choose another day if you can.',
  lostContents: 'Lost: its contents are missing',
  lostLine: 'Lost: damaged',
  lostSettings: 'Settings of { $folder }',
  fileEmpty: 'The file is empty',
  fileEmptyHint: 'There is no line in it. Choose another file.',
  nothingImportable: 'None of it can be imported',
  notAnExport: 'This is no export of Ringleaf',
  notAnExportHint: `{ $count ->
    [one] Its only line is no record.
   *[other] None of its first { $count } lines is a record.
  } Choose a backup of Ringleaf, a spreadsheet, a Word document, a folder or zip of notes, or an export of Notion, Evernote, Joplin or Google Keep.`,
  tooFewDevices: 'Too few devices are reachable',
  tooFewDevicesHint:
    'The records of this file are kept on devices that are off or out of reach. Check the file again when one of them is back.',
  transferInterrupted: 'Ringleaf stopped on this computer',
  transferInterruptedHint:
    'What was written until then stays. Once it is back, check the file again: what is there already is left as it is.',
  transferExpired: 'It was given up',
  transferExpiredHint:
    'Ringleaf has started anew, or heard nothing for a minute. Check the file again: what is there already is left as it is.',
  tooManyTransfers: 'There is too much going on',
  tooManyTransfersHint: 'Other exports or imports are under way on this device. Try again when they are done.',
  noTeam: 'This device is in no team',
  noTeamHint: 'What it has can be exported. To write records, join a team first.',
  diskReadOnly: 'The disk takes no writes',
  diskReadOnlyHint: 'Make room on it, or see what is wrong with it, and check the file again.',
  fileNotWritten: 'The file could not be written',
  fileNotWrittenHint:
    'Nothing of it is at { $path }. That folder may be closed to you, or its disk full or gone: save it somewhere else.',
  figureToWrite: 'would be written',
  figureWritten: 'written',
  figurePresent: 'there already',
  figureSuperseded: 'replaced since the export: left out',
  figureToRestore: 'changed or deleted since: would be brought back',
  figureRestored: 'brought back',
  figureSettingsToWrite: 'folders would get their settings',
  figureSettingsWritten: 'folders got their settings',
  figureSettingsKept: 'folders keep settings of their own',
  figureFailures: `{ $count ->
    [one] line cannot be used
   *[other] lines cannot be used
  }`,
  lines: `{ $count ->
    [one] 1 line
   *[other] { $count } lines
  }`,

  unknownDevice: 'a device not known here ({ $id })',
  onDevices: 'on { $devices }',
  unknownWriter: 'unknown',
  noFreeName: 'No free name for another copy of { $key }.',
});
