import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('client', {
  encoding: 'Text encoding',
  guessedEncoding: 'Auto-detect',

  textTooLong: 'Text can’t exceed 1 MB. Split it up or add it to the folder as a file.',
  timedOut: 'Ringleaf took too long to respond.',
  unknownError: 'Something went wrong.',
  diskFull: 'The disk is full. Free up space.',
  diskFailed: 'Couldn’t write to disk. Free up space or check the disk for errors.',

  BAD_REQUEST: 'The input isn’t valid.',
  CONTEXT_MISMATCH: 'This change belongs to another note. Open the note again.',
  NOT_LATER: 'Couldn’t save because a newer version exists.',
  UNAUTHORIZED: 'This window doesn’t have access. Reopen Ringleaf.',
  FORBIDDEN: 'You don’t have permission to do this.',
  NOT_FOUND: 'Couldn’t find this item.',
  METHOD_NOT_ALLOWED: 'This action isn’t supported.',
  VALUE_TOO_LARGE: 'This item is too large.',
  CONTEXT_REQUIRED: 'Reopen this item before deleting it.',
  OVERLOADED: 'Ringleaf is busy. Try again in a moment.',
  QUORUM_UNREACHABLE: 'Not enough devices are online.',
  NO_TEAM: 'This device isn’t in a team.',
  STORE_READ_ONLY: 'This device can’t save changes right now.',
  CONVERTING: 'This computer is encrypting or decrypting its data.',
  TEAM_UNAVAILABLE: 'This team isn’t open.',
  QUARANTINED: 'This device is locked because a copy of its data folder is in use elsewhere.',
  ALREADY_IN_TEAM: 'This device is already in a team.',
  FOREIGN_RECORDS: 'This device has data from another team.',
  INVITE_INVALID: 'This invite isn’t valid. Check that it’s complete and hasn’t expired.',
  INVITE_REFUSED: 'The invite was rejected.',
  HAS_SIBLINGS: 'This item has a conflict. Resolve it first.',
  KEY_EXISTS: 'This title is already taken.',
  CHANGED_MEANWHILE: 'This item has since been changed or moved.',
  PRECONDITION_FAILED: 'This item isn’t in the expected state.',
  INVITE_USED: 'This invite has already been used. Ask for a new one.',
  INVITER_UNREACHABLE:
    'Couldn’t reach the device that invited you. Check that it’s online, on the same network or through a relay.',
  NEEDS_UPDATE: 'Update Ringleaf on this device.',
  CURSOR_EXPIRED: 'These changes are no longer available.',
  PARTIAL_FEED: 'This device stores only part of the data.',
  MDNS_OFF: 'Nearby device discovery is turned off. Use an invite instead.',
  CANNOT_LISTEN: 'Ringleaf can’t accept connections at this address.',
  KEYCHAIN_UNAVAILABLE: 'The keychain isn’t available.',
  NOT_YET: 'This action isn’t available yet.',
  INTERNAL: 'An internal error occurred.',

  deviceUnreachable: 'Can’t connect to { $device }.',
  computerUnreachable: 'Can’t connect to your computer.',
  stopped: 'Ringleaf has stopped on this computer.',

  nameMissing: `{ $kind ->
    [bucket] Enter a name.
   *[key] Enter a title.
  }`,
  unindexed: 'Results may be incomplete because search is turned off for { $names }.',
  earlierFolder: '{ $name } (earlier)',
  ambiguousFolder: 'Several folders have this name. Enter one of these: { $names }.',
  nameHasSpace: 'Names can’t start or end with a space.',
  nameTooLong: `{ $count ->
    [one] This name is 1 character too long.
   *[other] This name is { $count } characters too long.
  }`,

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
  layerAdmission: 'Membership',
  layerClock: 'Clock',
  layerSync: 'Sync',
  layerRelease: 'Version',
  severityOk: 'OK',
  severityNote: 'Info',
  severityWarning: 'Warning',
  severityProblem: 'Problem',
  milliseconds: '{ $amount } ms',
  seconds: '{ $amount } s',
  clockAgrees: 'in sync',
  clockAhead: '{ $span } ahead',
  clockBehind: '{ $span } behind',
  clockAheadWarning: 'The clock on { $device } is { $span } ahead of this device, so its changes show the wrong time.',
  clockBehindWarning: 'The clock on { $device } is { $span } behind this device, so its changes show the wrong time.',

  historyPartial: `{ $count ->
    [one] Couldn’t reach { $devices }, which may have more versions.
   *[other] Couldn’t reach { $devices }. They may have more versions.
  }`,
  historyStale: `{ $count ->
    [one] Couldn’t reach { $devices }, which may have newer changes and more versions.
   *[other] Couldn’t reach { $devices }. They may have newer changes and more versions.
  }`,
  historyCut: 'There are too many older versions to show them all.',
  historyFull: `Older versions may have been removed. Each device keeps { $versions ->
    [one] the previous version
   *[other] the previous { $versions } versions
  }, plus a selection of older ones, for { $days ->
    [one] 1 day
   *[other] { $days } days
  }.`,
  historyRule: `Each device keeps { $versions ->
    [one] the previous version
   *[other] the previous { $versions } versions
  }, plus a selection of older ones, for { $days ->
    [one] 1 day
   *[other] { $days } days
  }.`,
  historyOff: 'Version history is off for this folder',
  historyOffHint: 'Turn it on in Folder settings to keep future versions.',
  historyUnreachable: 'No earlier versions available',
  historyUnreachableHint: 'Devices that are offline may have earlier versions.',
  historyExpired: 'No earlier versions left',
  historyExpiredHint: 'The deleted item is no longer stored on any device.',
  historyEmpty: 'No earlier versions',
  historyEmptyHint: 'This item hasn’t been edited, or its earlier versions have expired.',
  listOfAll: '{ $names } and { $last }',
  listOfSome: '{ $names } and { $count } more',
  nobody: 'nobody',

  exportMaybeStale: `{ $count ->
    [0] Recent changes from offline devices may be missing.
    [one] { $devices } isn’t connected, so its recent changes may be missing.
   *[other] { $devices } aren’t connected, so their recent changes may be missing.
  }`,
  exportWithoutContents: `{ $count ->
    [one] 1 file was exported without its contents.
   *[other] { $count } files were exported without their contents.
  }`,
  notCompared: `{ $devices } { $count ->
    [one] is
   *[other] are
  } not connected. Unsynced changes will be kept and may cause conflicts.`,
  lineOnOfflineDevices: `{ $count ->
    [one] This item is stored on { $devices }. Import the file again when that device is online.
   *[other] This item is stored on { $devices }. Import the file again when one of them is online.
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

  backupDamaged:
    'Part of this backup is damaged. You can restore the rest, and another day’s backup may have the missing items.',
  backupUnverified:
    'This backup is damaged and can’t be verified. More items may be missing, and restored data may be incorrect. Choose another day’s backup if you can.',
  lostContents: 'Contents missing',
  lostLine: 'Damaged',
  lostSettings: 'Settings for { $folder }',
  fileEmpty: 'This file is empty',
  fileEmptyHint: 'Choose another file.',
  nothingImportable: 'Couldn’t import this file',
  notAnExport: 'This file isn’t a Ringleaf export',
  notAnExportHint: `{ $count ->
    [one] Couldn’t read its only line.
   *[other] Couldn’t read its first { $count } lines.
  } Choose a Ringleaf backup, a spreadsheet, a Word document, a folder or ZIP file of notes, or an export from Notion, Evernote, Joplin or Google Keep.`,
  tooFewDevices: 'Not enough devices online',
  tooFewDevicesHint: 'The devices that store these items are offline. Try again when one of them is online.',
  transferInterrupted: 'Ringleaf stopped on this computer',
  transferInterruptedHint:
    'Progress so far is saved. Try again when Ringleaf restarts. Existing items won’t be changed.',
  transferExpired: 'Transfer interrupted',
  transferExpiredHint:
    'Ringleaf restarted or received no data for a minute. Try again. Existing items won’t be changed.',
  tooManyTransfers: 'Ringleaf is busy',
  tooManyTransfersHint: 'Other exports or imports are running on this device. Try again when they finish.',
  noTeam: 'This device isn’t in a team',
  noTeamHint: 'You can still export its data. To import, join a team first.',
  diskReadOnly: 'Couldn’t write to disk',
  diskReadOnlyHint: 'Free up space or check the disk for errors, then try again.',
  fileNotWritten: 'Couldn’t save the file',
  fileNotWrittenHint:
    'Nothing was saved to { $path }. You may not have permission, or the disk may be full or disconnected. Choose another location.',
  figureToWrite: 'to import',
  figureWritten: 'imported',
  figurePresent: 'already present',
  figureSuperseded: 'skipped (changed since export)',
  figureToRestore: 'to restore (since changed or deleted)',
  figureRestored: 'restored',
  figureSettingsToWrite: 'folder settings to import',
  figureSettingsWritten: 'folder settings imported',
  figureQuotasSkipped: 'space limits skipped (admins only)',
  figureReservedSkipped: 'skipped (reserved folder name)',
  figureSettingsKept: 'folder settings unchanged',
  figureFailures: `{ $count ->
    [one] line can’t be imported
   *[other] lines can’t be imported
  }`,
  lines: `{ $count ->
    [one] 1 line
   *[other] { $count } lines
  }`,

  unknownDevice: 'a device not known here ({ $id })',
  onDevices: 'on { $devices }',
  unknownWriter: 'unknown',
  noFreeName: 'Couldn’t find an unused name for a copy of { $key }.',
  nameHasControl: 'This name contains a tab, a line break or another hidden character. Type it again.',
  nameOutOfBounds: 'Enter a name of up to { $max } characters. Accented letters and emoji count as several.',
  nameInvalid:
    'Enter a name of up to { $max } characters, without tabs or other hidden characters. Accented letters and emoji count as several.',
  itemTooLarge: 'This item is too large. The limit is { $size }.',
  textDamaged: 'This item contains a damaged character. Remove it and try again.',
  notARow: 'This item isn’t a row, so its fields can’t be changed.',
  itemsOffline: 'Some items are on devices that are offline. Try again later.',
  expiryNeedsConflicts:
    'A folder can’t both delete items automatically and let the last edit win. Turn one of them off.',
});
