import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('settings', {
  settings: 'Settings',
  advanced: 'Advanced',
  spaceHint: 'See what’s using space and empty the Trash.',
  advancedHint: 'Manage copies, folders, network addresses and the device key.',

  theme: 'Theme',
  systemTheme: 'System',
  systemThemeHint: 'Matches your system setting',
  lightTheme: 'Light',
  darkTheme: 'Dark',
  language: 'Language',
  systemLanguage: 'Automatic',
  systemLanguageHint: 'Uses your system language if available',
  modelTranslated: 'Translated by AI',

  namesSaved: 'Changes saved',
  names: 'Profile',
  personName: 'Your name',
  personNameExample: 'Anna Berg',
  personNameCorrected: 'Your name was changed on another computer. Save to update it in version history too.',
  personNameHint: 'Optional. Shown next to your changes.',
  samePersonTitle: 'Is this the same person?',
  samePerson: 'Same person',
  samePersonText: '{ $from }’s assignments, reminders and mentions will move to { $to }.',
  otherPerson: 'Someone else',
  otherPersonText: '{ $from } keeps their assignments, reminders and mentions.',
  othersFollow: 'The new name also applies to { $devices }. If that’s a different { $from }, choose “Someone else”.',
  renameOthers:
    'Change the name on { $devices } too. Until then, { $from } remains a separate person and keeps their assignments, reminders and mentions.',
  handedOn:
    'We recommend leaving the team on this computer and joining again. Otherwise, its earlier changes will appear under { $to } and it will keep its permissions.',
  teammatesName:
    'This name belongs to { $name } in this team. If you mean someone else, cancel and choose a different name.',
  deviceName: 'Device name',
  deviceNameExample: 'Front desk laptop',
  deviceNameHint: 'Helps your team tell devices apart.',
  shownAs: 'You appear as <strong>{ $name }</strong>.',
  save: 'Save',
  relayTitle: 'Remote access',
  relaySwitch: 'Use this device as a relay',
  relayHint:
    'A relay connects teammates on different networks. Use a device that stays on, such as an office computer.',
  relayElsewhere: '{ $name } is already a relay for this team, so you don’t need another.',
  relayForward: 'On your router, forward <strong>TCP port { $port }</strong> to this device.',
  relayForwardTo: 'On your router, forward <strong>TCP port { $port }</strong> to this device ({ $hosts }).',
  relayAddress: 'Public address',
  relayAddressExample: 'office.example.org',
  relayAddressHint: 'Your router’s public hostname or IP address. Add :PORT if the external port is different.',
  relayAddressSaved: 'Public address saved',
  relayNoAddress: 'If this device is behind a router, enter a public address so remote devices can find it.',
  relayCircuits: `{ $count ->
    [0] Not relaying any connections.
    [one] Relaying 1 connection.
   *[other] Relaying { $count } connections.
  }`,

  desktop: 'Desktop',
  startAtLogin: 'Start at login',
  startsInTray: 'Starts in the system tray without opening a window.',
  startsWithWindow: 'Opens the Ringleaf window when you log in.',
  closeToTray: 'Keep running in the tray when the window is closed',
  closeToTrayHint: 'Ringleaf keeps syncing in the background.',
  noTray: 'This desktop doesn’t have a system tray.',
  notifications: 'Notify me about due dates and conflicts',
  notificationsHint: 'Notifications that occur together are grouped.',
  notificationTitles: 'Show titles in notifications',
  notificationTitlesHint: 'Turn off to show only a count, in case others can see your screen.',
  spelling: 'Check spelling',
  spellingHint:
    'Takes effect after a restart. On Windows and Linux, the dictionary is downloaded from Google, which sees your IP address and language. Nothing you type is sent.',
  diagnosticsHint:
    'Diagnostics include version numbers, counts and recent log entries. They don’t include titles, content, invites or names.',
  showLog: 'Show log',
  saveDiagnostics: 'Save diagnostics…',
  inBrowser:
    'You’re using Ringleaf in a browser. Use the desktop app to start at login, get notifications and save diagnostics.',

  ringHint: 'See where copies are stored and what’s syncing.',
  folders: 'Folders',
  noFolderYet: 'No folders yet. Create a note to get started.',
  foldersHint: 'Set the number of copies and how conflicts are resolved.',

  devices: 'Devices',
  allDevices: 'All devices',
  device: 'Device',
  machine: 'Machine',
  partitions: 'Partitions',
  roundTrip: 'Latency',
  clock: 'Clock',
  version: 'Version',
  address: 'Address',
  ownDevice: 'this device',
  ownAddress: 'local',
  unknownAddress: 'unknown',

  thisDevice: 'This device',
  machineHint: 'Copies are stored on different machines. Members on the same machine count as one.',
  team: 'Team',
  dataFolder: 'Data folder',
  dataFolderHint: 'Contains this device’s data and key. Don’t run Ringleaf from two copies of this folder.',
  key: 'Device key',
  httpAccess: 'HTTP access',
  deviceId: 'Device ID',
  sixWords: 'Verification words',
  sixWordsHint: 'These words identify this device’s key. Teammates can compare them to verify this device.',
  addresses: 'Addresses',
  noAddresses: 'Other devices can’t connect to this device right now.',
  copy: 'Copy { $label }',
  copied: '{ $label } copied',
  copyFailed: 'Couldn’t copy. Select the text and copy it manually.',

  httpOff: 'Off',
  httpOffHint:
    'Only this window and this computer’s command line can access Ringleaf. To let programs connect over HTTP, start Ringleaf with { $option }.',
  httpHint: 'Programs authenticate with the token in { $file }.',
  httpLoopback: 'Only this computer can connect.',
  httpExposed: 'Other computers can connect, and traffic isn’t encrypted.',
  keyIsFile: 'The device key is stored in this file.',
  keyModeUnknown: 'The folder’s permissions control who can open it.',
  keyModePrivate: 'Only your account on this computer can open it (mode 0{ $mode }).',
  keyModeOpen: 'Other accounts on this computer can open it (mode 0{ $mode }). Restrict the file’s permissions.',
  keyFileProtection: `{ $protection ->
    [keychain] The key is encrypted with this computer’s keychain.
    [passphrase] The key is encrypted with a passphrase.
   *[nothing] The key isn’t encrypted, so anyone who can read it can impersonate this device.
  }`,
  noProtection: 'No protection',
  noProtectionHint: 'Anyone who can read the key file can impersonate this device.',
  keychainProtection: 'System keychain',
  passphraseProtection: 'Passphrase',
  passphraseProtectionHint: 'Required each time Ringleaf starts.',
  keychainNeedsDesktop: 'Only available in the desktop app.',
  keychainUsable: 'Unlocks automatically with { $keychain }.',
  keychainUnusable: '{ $reason } Use a passphrase instead.',

  keyProtection: 'Key protection',
  keyState: `{ $protection ->
    [keychain] This device’s key is encrypted. The system keychain unlocks it when Ringleaf starts.
    [passphrase] This device’s key is encrypted with a passphrase, which you enter when Ringleaf starts.
   *[nothing] This device’s key isn’t encrypted. Anyone with access to this computer’s disk can impersonate this device.
  }`,
  protectKeyWith: 'Protection method',
  removeProtection: 'Remove protection',
  useKeychain: 'Use keychain',
  changePassphrase: 'Change passphrase',
  encryptKey: 'Encrypt key',
  newPassphrase: 'New passphrase',
  passphrase: 'Passphrase',
  repeatPassphrase: 'Confirm passphrase',
  passphrasesDiffer: 'Passphrases don’t match.',
  keychainWarning:
    'If the keychain is reset or the data folder is moved to another account or computer, the key can’t be unlocked and this device will need a new invite to rejoin. The team’s data stays on its other devices. With the keychain, only the desktop app can open this data folder.',
  passphraseWarning:
    'A lost passphrase can’t be recovered, and this device would need a new invite to rejoin. The team’s data stays on its other devices. You can change or remove the passphrase as long as Ringleaf is still running.',
  protectionNeeded: 'Encrypted data needs a protected key. Turn off encryption in Settings first.',
  unlocksData:
    'This also unlocks your encrypted data. If you lose the passphrase or the keychain is reset, you’ll need this computer’s unlock words. Changing the protection method doesn’t change them.',
  afterLeak:
    'Changing the passphrase doesn’t replace the encryption key. If the old passphrase or the unlock words were exposed, change the passphrase, then turn encryption off and on again in Settings.',
  protectionLimits: 'This doesn’t encrypt your data or any existing copies of the key.',

  protectionChanged: `{ $protection ->
    [keychain] Key encrypted. The system keychain will unlock it automatically.
    [passphrase] Key encrypted. You’ll need the passphrase the next time Ringleaf starts.
   *[nothing] Protection removed. The key is no longer encrypted.
  }`,

  settingsOf: 'Settings for { $name }',
  settingsFor: 'Table or folder',
  folderSettings: 'Conflicts and history',
  folderSettingsSaved: 'Settings for { $folder } saved for the whole team',
  folderSettingsLoading: 'Loading settings…',
  folderSettingsFailed: 'Couldn’t load settings',
  meaning: 'What this means',
  changesWait: 'Not connected. You can save when Ringleaf reconnects.',
  discardChanges: 'Discard changes',
  saveForTeam: 'Save for everyone',

  replication: 'Advanced: copies, quorums and search',
  copies: 'Copies',
  deviceCount: `{ $count ->
    [one] 1 device
   *[other] { $count } devices
  }`,
  everyDevice: 'All devices',
  writeQuorum: 'Write quorum',
  readQuorum: 'Read quorum',
  quorumAny: 'Any device, including this one',
  quorumOne: 'One copy',
  quorumMajority: 'Majority of copies',
  quorumAll: 'All copies',
  quorumExact: `{ $count ->
    [one] Exactly 1 copy
   *[other] Exactly { $count } copies
  }`,
  search: 'Search',
  searchOn: 'On',
  searchOff: 'Off',
  searchOffWarning:
    'With search off, saving uses less processor time, but this folder is left out of search, tags, backlinks, reminders and double bookings.',
  whileOffline: 'When a device is offline',
  sloppy: 'Use a fallback device (sloppy)',
  strict: 'No fallback (strict)',
  concurrentEdits: 'Simultaneous edits',
  mergeAutomatically: 'Merge automatically',
  mergeByHand: 'Keep both and merge manually',
  lastWriteWins: 'Keep the latest edit',
  historyVersions: 'Versions to keep',
  historyDays: 'Days to keep versions',

  keptEverywhere: 'Each item is stored on every device (currently { $copies }).',
  keptOnFewer: `Each item should be stored on { $wanted } devices. The team only has { $machines }, so items are stored on { $machines ->
    [one] that device
   *[other] all of them
  } for now.`,
  keptOn: `{ $copies ->
    [one] Each item is stored on 1 device.
   *[other] Each item is stored on { $copies } different devices.
  }`,
  savesAnywhere: 'A change is saved as soon as any device stores it, including this one.',
  savesOnAll: `{ $copies ->
    [one] A change is saved once 1 device has written it to disk.
   *[other] A change is saved once all { $copies } devices have written it to disk.
  }`,
  savesOnSome: `{ $needed ->
    [one] A change is saved once 1 of { $copies } devices has written it to disk.
   *[other] A change is saved once { $needed } of { $copies } devices have written it to disk.
  }`,
  openingWaits: `Opening an item reads { $needed } of { $copies ->
    [one] 1 copy
   *[other] { $copies } copies
  }.`,
  toleratesOffline: `{ $count ->
    [one] This still works with 1 device offline.
   *[other] This still works with { $count } devices offline.
  }`,
  savingFails: `{ $copies ->
    [one] If that device is offline, the app syncs the change later, and scripts get an error.
   *[other] If one of them is offline, the app syncs the change later, and scripts get an error.
  }`,
  openingFails: `{ $copies ->
    [one] If that device is offline, the item is unavailable.
   *[other] If a device with a copy is offline, the app shows what it can reach, and scripts get an error.
  }`,
  sloppyMeaning: 'When a device is offline, a fallback device stores its changes and syncs them later.',
  strictMeaning: 'Only the devices that store an item count towards its quorum. The app still works offline.',
  lastWriteWinsMeaning: 'When two people edit at the same time, only the latest edit is kept.',
  mergeByHandMeaning: 'When two people edit at the same time, both versions are kept until someone merges them.',
  mergeAutomaticallyMeaning:
    'When two people edit at the same time, their edits are merged. If they change the same line or field, both versions are kept until someone resolves the conflict.',
  readsMayBeStale: 'Opening an item right after a save may show the previous version.',
  readsUsuallyFresh:
    'Opening an item shows the latest saved version, or warns that offline devices may have a newer one.',
  readsFresh: 'Opening an item shows the latest saved version. Offline edits appear once they have synced.',
  noHistory: 'Version history is off.',
  historyMeaning: `{ $versions ->
    [one] The previous version
   *[other] The previous { $versions } versions
  } can be restored for { $days ->
    [one] 1 day
   *[other] { $days } days
  }.`,
  singleCopyWarning: 'With only one copy, an item is lost if its device is lost.',
  singleWriteWarning:
    'A change may briefly exist on only one device. If that device fails before it syncs, the change is lost.',
  strictWarning: 'If one device is offline, scripts may be unable to read or write items.',
  lastWriteWinsWarning:
    'When two edits conflict, the earlier one is discarded without warning. Device clocks determine which is earlier.',
  noHistoryWarning: 'Without version history, discarded edits can’t be restored.',
  readQuorumTooLarge: 'The read quorum can’t exceed the number of copies ({ $copies }).',
  writeQuorumTooLarge: 'The write quorum can’t exceed the number of copies ({ $copies }).',
  outOfRange: 'Enter a whole number from { $min } to { $max }.',

  files: 'Files',
  filesSize: 'Notes and files use { $size }.',
  filesSizeAtLeast: 'Notes and files use at least { $size }. Some devices are offline.',
  filesCounted: 'Only files over 1 MB count towards the limit. These use { $size }.',
  filesLimit: 'Storage limit (MB)',
  noLimit: 'No limit',
  limitFiles: 'Save limit',
});
