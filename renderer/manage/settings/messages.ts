import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('settings', {
  settings: 'Settings',
  advanced: 'Advanced',
  spaceHint: 'See what takes the space, and empty the trash.',
  advancedHint: 'Copies, folders, addresses and the key of this device. Nobody needs it for everyday work.',

  theme: 'Theme',
  systemTheme: 'As the system',
  systemThemeHint: 'Follows this device, by day and by night',
  lightTheme: 'Light',
  darkTheme: 'Dark',
  fixedThemeHint: 'Always',
  language: 'Language',
  systemLanguage: 'Automatic',
  systemLanguageHint: 'The system’s language, or else English',
  originalLanguage: 'The original',
  modelTranslated: 'Translated by a language model',

  namesSaved: 'Your team sees it from now on',
  names: 'You and this device',
  personName: 'Your name',
  personNameExample: 'Anna Berg',
  personNameCorrected: 'Corrected on another computer. Save to show this name in History too.',
  personNameHint: 'Optional. Stands beside what you write.',
  samePersonTitle: 'Same person, or somebody else’s computer now?',
  samePerson: 'Same person',
  samePersonText: 'Assignments, reminders and mentions of { $from } go to { $to }.',
  otherPerson: 'Somebody else',
  otherPersonText: '{ $from } keeps their assignments, reminders and mentions.',
  othersFollow: 'The new name also applies to { $devices }. If another { $from } works there, choose “Somebody else”.',
  renameOthers: 'Change the name on { $devices } too. Until then, { $from } stays a separate person and keeps these.',
  handedOn:
    'It is better to leave the team on this computer and join again. Otherwise its earlier changes appear under { $to }, and it keeps its access.',
  teammatesName:
    'In this team, that name means { $name }. If you mean another person, cancel and choose a name that differs.',
  deviceName: 'Name of this device',
  deviceNameExample: 'Front desk laptop',
  deviceNameHint: 'So that the team can tell its devices apart.',
  shownAs: 'Your team sees <strong>{ $name }</strong>.',
  save: 'Save',
  relayTitle: 'Working from home',
  relaySwitch: 'Relay for the team',
  relayHint:
    'Connects teammates who are in different networks. Choose a device that stays on, such as one in the office.',
  relayElsewhere: '{ $name } already relays for the team, so this device does not need to.',
  relayForward: 'In the router, forward <strong>TCP port { $port }</strong> to this device.',
  relayForwardTo: 'In the router, forward <strong>TCP port { $port }</strong> to this device ({ $hosts }).',
  relayAddress: 'Public address',
  relayAddressExample: 'office.example.org',
  relayAddressHint: 'The name or IP address of the router on the internet. Add :PORT if it uses another port outside.',
  relayAddressSaved: 'The public address is saved.',
  relayNoAddress: 'No public address is entered. Behind a router, devices at home need it to find this one.',
  relayCircuits: `{ $count ->
    [0] No connection runs through this device now.
    [one] One connection runs through this device now.
   *[other] { $count } connections run through this device now.
  }`,

  desktop: 'Desktop',
  startAtLogin: 'Start at login',
  startsInTray: 'Comes up in the tray, without a window.',
  startsWithWindow: 'Comes up with its window.',
  closeToTray: 'Keep running in the tray when the window is closed',
  closeToTrayHint: 'Your team’s changes keep arriving, and yours reach the others.',
  noTray: 'This desktop has no tray to stay in.',
  notifications: 'Notify me when something is due or to merge',
  notificationsHint: 'Several at once become one notification.',
  notificationTitles: 'Show titles in notifications',
  notificationTitlesHint: 'Others may see your screen. Off, they are only counted.',
  spelling: 'Check spelling',
  spellingHint:
    'From the next start on. On Windows and Linux, Chromium then fetches the dictionary of your language from Google, which sees your address and language; no word that you write is sent.',
  diagnosticsHint: 'Diagnostics hold versions, counts and the end of the log: no titles, texts, invitations or names.',
  showLog: 'Show log',
  saveDiagnostics: 'Save diagnostics…',
  inBrowser:
    'This is Ringleaf in a browser. Only the desktop app can start with the computer, notify you, and save a file for whoever helps you with a problem.',

  ringHint: 'Which device keeps what, and what is under way',
  folders: 'Folders',
  noFolderYet: 'With the first note there is a folder to set up.',
  foldersHint: 'How many copies each gets, and who decides when two people change the same',

  devices: 'Devices',
  allDevices: 'All devices',
  device: 'Device',
  machine: 'Machine',
  partitions: 'Partitions',
  roundTrip: 'Round trip',
  clock: 'Clock',
  version: 'Version',
  address: 'Address',
  ownDevice: 'this device',
  ownAddress: 'here',
  unknownAddress: 'unknown',

  thisDevice: 'This device',
  machineHint: 'Copies go to different machines. Two members on one machine count as one.',
  team: 'Team',
  dataFolder: 'Data folder',
  dataFolderHint: 'Everything that this device keeps, with its key. Do not run two copies of it.',
  key: 'Key',
  httpAccess: 'HTTP access',
  deviceId: 'Device id',
  sixWords: 'Words',
  sixWordsHint: 'Of this device’s key. Whoever sees the same words elsewhere sees this device.',
  addresses: 'Addresses',
  noAddresses: 'Others cannot reach this device now.',
  copy: 'Copy: { $label }',
  copied: '{ $label } copied',
  copyFailed: 'The system did not let it be copied. Select the text instead.',

  httpOff: 'Off',
  httpOffHint:
    'Beside this window only the command line on this computer reaches Ringleaf. To serve HTTP to programs, start it with { $option }.',
  httpHint: 'For programs that send the token in { $file }.',
  httpLoopback: 'This computer only.',
  httpExposed: 'Other computers reach it, too, and what is sent is not encrypted.',
  keyIsFile: 'This device’s key is a file.',
  keyModeUnknown: 'Who may open it is set by the permissions of its folder.',
  keyModePrivate: 'Only your account on this computer may open it (mode 0{ $mode }).',
  keyModeOpen: 'Others on this computer may open it (mode 0{ $mode }): take that right away.',
  keyFileProtection: `{ $protection ->
    [keychain] It is encrypted, and this computer’s keychain opens it.
    [passphrase] It is encrypted by a passphrase.
   *[nothing] It is not encrypted: whoever can read it can be this device.
  }`,
  noProtection: 'Nothing',
  noProtectionHint: 'Whoever can read its file can be this device.',
  keychainProtection: 'This computer’s keychain',
  passphraseProtection: 'A passphrase',
  passphraseProtectionHint: 'Somebody types it at each start.',
  keychainNeedsDesktop: 'Only the desktop app can use it.',
  keychainUsable: 'Nobody types anything: { $keychain } opens it.',
  keychainUnusable: '{ $reason } What could stand in for it is no protection: take a passphrase.',

  keyProtection: 'Key protection',
  keyState: `{ $protection ->
    [keychain] This device’s key is encrypted, and this computer’s keychain opens it at each start.
    [passphrase] This device’s key is encrypted by a passphrase. Ringleaf asks for it at each start.
   *[nothing] This device’s key is not encrypted: whoever gets at the disk of this computer can be this device.
  }`,
  protectKeyWith: 'Protect this device’s key with',
  removeProtection: 'Take the protection off',
  useKeychain: 'Use the keychain',
  changePassphrase: 'Change the passphrase',
  encryptKey: 'Encrypt the key',
  newPassphrase: 'New passphrase',
  passphrase: 'Passphrase',
  repeatPassphrase: 'The same again',
  passphrasesDiffer: 'These two differ.',
  keychainWarning:
    'Where the keychain is reset, or the data folder goes to another account or computer, the key opens no more: this device then has to join the team anew, with an invitation. The team’s records are on its other devices. Only the desktop app starts Ringleaf on this folder then.',
  passphraseWarning:
    'Nobody can bring a lost passphrase back. This device then has to join the team anew, with an invitation; the team’s records are on its other devices. While Ringleaf still runs, you can set another passphrase here or take it off.',
  protectionNeeded: 'Anybody could then open the encrypted data. Switch encryption off in Settings first.',
  unlocksData:
    'This also unlocks the encrypted data. If the passphrase is lost or the keychain is reset, you need this computer’s unlock words. They stay the same when you change the protection.',
  afterLeak:
    'A new passphrase does not replace the encryption key. If the old passphrase or the unlock words have leaked, change the passphrase, then switch encryption off and on again in Settings.',
  protectionLimits: 'Records are not encrypted by this, nor are copies of the key that were made before.',

  protectionChanged: `{ $protection ->
    [keychain] The key is encrypted. This computer’s keychain opens it from now on.
    [passphrase] The key is encrypted. Ringleaf asks for the passphrase at its next start.
   *[nothing] The key is no longer encrypted. Ringleaf starts without asking.
  }`,

  settingsOf: 'Settings for { $name }',
  settingsFor: 'Table or folder',
  folderSettings: 'Conflicts and history',
  folderSettingsSaved: 'Settings of { $folder } saved. Every device follows them.',
  folderSettingsLoading: 'Asking for the settings…',
  folderSettingsFailed: 'The settings are not known',
  meaning: 'What that means',
  changesWait: 'Not reachable now: what you change here waits.',
  discardChanges: 'Discard changes',
  saveForTeam: 'Save for the team',

  replication: 'Advanced: copies and quorums',
  copies: 'Copies',
  deviceCount: `{ $count ->
    [one] One device
   *[other] { $count } devices
  }`,
  everyDevice: 'Every device',
  writeQuorum: 'Write quorum',
  readQuorum: 'Read quorum',
  quorumAny: 'Any one device, even this one alone',
  quorumOne: 'One copy',
  quorumMajority: 'A majority of the copies',
  quorumAll: 'All copies',
  quorumExact: `{ $count ->
    [one] Exactly 1 copy
   *[other] Exactly { $count } copies
  }`,
  whileOffline: 'While a device is away',
  sloppy: 'Another stands in for it',
  strict: 'Nobody stands in (strict)',
  concurrentEdits: 'Edits at the same time',
  mergeAutomatically: 'Join them, ask where they contradict',
  mergeByHand: 'Keep both, people merge',
  lastWriteWins: 'The later save wins',
  historyVersions: 'Earlier versions',
  historyDays: 'Kept for, in days',

  keptEverywhere: 'Every device keeps every record: { $copies } now.',
  keptOnFewer: `Each record is to be on { $wanted } devices. The team has { $machines }, so on { $machines ->
    [one] that one
   *[other] all of them
  } for now.`,
  keptOn: `{ $copies ->
    [one] Each record is kept on 1 device.
   *[other] Each record is kept on { $copies } different devices.
  }`,
  savesAnywhere: 'Saving is done as soon as any one device has it, even if that is this one alone.',
  savesOnAll: `{ $copies ->
    [one] Saving is done when its one device has it on disk.
   *[other] Saving is done when all { $copies } of its devices have it on disk.
  }`,
  savesOnSome: `{ $needed ->
    [one] Saving is done when 1 of its { $copies } devices has it on disk.
   *[other] Saving is done when { $needed } of its { $copies } devices have it on disk.
  }`,
  openingWaits: `Opening waits for { $needed } of { $copies ->
    [one] 1 copy
   *[other] { $copies } copies
  }.`,
  toleratesOffline: `{ $count ->
    [one] That works while one of them is away.
   *[other] That works while { $count } of them are away.
  }`,
  savingFails: `{ $copies ->
    [one] While it is away, saving fails.
   *[other] While one of them is away, saving fails.
  }`,
  openingFails: `{ $copies ->
    [one] While it is away, opening fails.
   *[other] While one of them is away, opening fails.
  }`,
  sloppyMeaning: 'While a device is away, another stands in for it and hands over later.',
  strictMeaning: 'Nobody stands in: only the devices that keep a record take part.',
  lastWriteWinsMeaning: 'When two people edit at the same time, the later save wins.',
  mergeByHandMeaning: 'When two people edit at the same time, both versions are kept until somebody merges them.',
  mergeAutomaticallyMeaning:
    'When two people edit at the same time, their edits are joined. Only where both changed the same line or field, both versions are kept until somebody merges them.',
  readsMayBeStale: 'Who opens a record right after a save may still see the version before.',
  readsUsuallyFresh: 'Who opens a record after a save sees it, unless stand-ins had to take it.',
  readsFresh: 'Who opens a record after a save sees it.',
  noHistory: 'Earlier versions are not kept.',
  historyMeaning: `{ $versions ->
    [one] The version before
   *[other] The last { $versions } versions before
  } can be brought back, for { $days ->
    [one] a day
   *[other] { $days } days
  }.`,
  singleCopyWarning: 'With one copy, losing that device loses the record.',
  singleWriteWarning:
    'A save may be on one device only for a moment. If that device breaks before it has handed it over, the save is lost.',
  strictWarning: 'One device that is switched off stops the others.',
  lastWriteWinsWarning:
    'The earlier of two edits at the same time is dropped, and nobody is asked. Clocks decide which one is earlier.',
  noHistoryWarning: 'Without earlier versions a dropped edit cannot be brought back.',
  readQuorumTooLarge: 'There are only { $copies } copies to ask.',
  writeQuorumTooLarge: 'There are only { $copies } copies to wait for.',
  outOfRange: 'A whole number from { $min } to { $max }.',

  files: 'Files',
  filesSize: 'Its notes and files take { $size }.',
  filesCounted: 'The limit counts only files above 1 MB, which take { $size }.',
  filesLimit: 'At most, in MB',
  noLimit: 'no limit',
  limitFiles: 'Limit its files',
});
