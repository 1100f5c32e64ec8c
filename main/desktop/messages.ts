import { translator } from '../shared/i18n/translator.ts';

export const t = translator('desktop', {
  // The letter after & is the menu's access key, and must be unique.
  fileMenu: '&File',
  editMenu: '&Edit',
  viewMenu: '&View',
  goMenu: '&Go',
  windowMenu: '&Window',
  helpMenu: '&Help',
  licence: 'Free software under the MIT licence',
  settings: 'Settings…',
  newNote: 'New Note',
  import: 'Import…',
  exportRecords: 'Export…',
  print: 'Print…',
  palette: 'Search and Commands…',
  guide: 'Ringleaf Help',
  shortcuts: 'Keyboard Shortcuts',
  saveDiagnostics: 'Save Diagnostics…',
  showLog: 'Show Log',
  substitutions: 'Substitutions',
  speech: 'Speech',

  // Electron labels its menu roles in English only. These ids are the names of the roles.
  about: 'About Ringleaf',
  services: 'Services',
  hide: 'Hide Ringleaf',
  hideOthers: 'Hide Others',
  unhide: 'Show All',
  quit: `{ $platform ->
    [darwin] Quit Ringleaf
    [win32] Exit
   *[other] Quit
  }`,
  close: `{ $platform ->
    [darwin] Close Window
   *[other] Close
  }`,
  undo: 'Undo',
  redo: 'Redo',
  cut: 'Cut',
  copy: 'Copy',
  paste: 'Paste',
  pasteAndMatchStyle: 'Paste and Match Style',
  delete: 'Delete',
  selectAll: 'Select All',
  showSubstitutions: 'Show Substitutions',
  toggleSmartQuotes: 'Smart Quotes',
  toggleSmartDashes: 'Smart Dashes',
  toggleTextReplacement: 'Text Replacement',
  startSpeaking: 'Start Speaking',
  stopSpeaking: 'Stop Speaking',
  resetZoom: 'Actual Size',
  zoomIn: 'Zoom In',
  zoomOut: 'Zoom Out',
  togglefullscreen: 'Toggle Full Screen',
  reload: 'Reload',
  toggleDevTools: 'Toggle Developer Tools',
  minimize: 'Minimize',
  zoom: 'Zoom',
  front: 'Bring All to Front',

  contextPastePlain: 'Paste as plain text',
  contextSelectAll: 'Select all',
  noSuggestions: 'No suggestions',
  addToDictionary: 'Add to dictionary',
  lookUp: 'Look up “{ $text }”',

  trayOpen: 'Open Ringleaf',
  trayPause: 'Pause notifications',
  inTeam: '{ $team }: { $text }',
  teamLocked: 'Passphrase required',
  teamFailed: 'Couldn’t start',
  trayQuit: 'Quit',
  trayConflicts: `{ $count ->
    [one] 1 conflict
   *[other] { $count } conflicts
  }`,
  starting: 'Starting…',
  stopped: 'Stopped',
  noTeam: 'Not in a team yet',
  hintsQueued: 'Safe to close. Some devices will sync later',
  alone: 'No other devices yet',
  isolated: 'No other devices online',
  fetching: 'Syncing team data…',
  uploads: `{ $state ->
    [paused] Upload paused
    [failed] Upload failed
   *[running] Uploading…
  }`,
  inSync: `{ $count ->
    [one] Synced with 1 other device
   *[other] Synced with { $count } other devices
  }`,
  removed: 'This device was removed from the team',
  readOnly: 'This device can’t save changes',

  conflictTitle: `{ $count ->
    [one] 1 new conflict
   *[other] { $count } new conflicts
  }`,
  unstoredTitle: 'Couldn’t save your latest changes',
  unstoredBody: 'Open Ringleaf for details.',
  mirrorPaused: 'A mirror is paused',
  mirrorPausedNamed: 'Syncing of “{ $folder }” is paused',
  mirrorPausedBody: 'Your changes aren’t syncing. Open Ringleaf to choose what to do.',
  openElsewhere: 'A teammate has this file open',
  openElsewhereNamed: `{ $count ->
    [one] { $names } has { $file } open
   *[other] { $names } have { $file } open
  }`,
  openElsewhereBody: 'If you also save changes, you’ll have to choose between two versions.',
  conflictBody: 'Open Ringleaf to review and resolve.',
  conflictMore: 'and { $count } more',
  notificationFailed: 'Couldn’t show a notification.',

  closeToTray: 'Keep Ringleaf running when you close the window?',
  closeToTrayDetail: 'Ringleaf will stay in the tray and keep syncing with your team. You can change this in Settings.',
  keepRunning: 'Keep running',
  quitWhenClosed: 'Quit on close',
  cancel: 'Cancel',
  diagnosticsTitle: 'Save diagnostics',
  diagnosticsSaved: 'Diagnostics saved. Review the file before you share it.',
  diagnosticsFailed: 'Couldn’t save diagnostics.',
  settingFailed: 'Couldn’t save the setting.',
  loginNeedsDefaultFolder: 'On macOS, Ringleaf can only start at login with the default data folder',
  saveFile: 'Save { $name }',
  fileTruncated: 'The file is incomplete.',
  memberStarting: 'Ringleaf is still starting. Try again in a moment.',
  copiesChanged: 'Files you opened from Ringleaf have unsynced changes',
  copiesChangedDetail:
    'To share these changes with your team, add the files to Ringleaf again. These copies stay on this device until you delete them:',
  showFiles: 'Show files',
  remindLater: 'Remind me next time',
  upgraded: 'Ringleaf has been updated',
  upgradedDetail: 'Restart Ringleaf to use the new version.',
  restartNow: 'Restart now',
  later: 'Later',

  // The names of keychains are used inside sentences.
  keyring: 'the system keyring',
  kwallet: 'KWallet',
  macKeychain: 'the macOS keychain',
  windowsKeychain: 'Windows Data Protection',
  noKeychain: 'No keychain was found in this desktop session.',
  keychainDenied:
    'Couldn’t access { $keychain }. It’s locked or not running, or access was denied. Unlock it, then quit and reopen Ringleaf.',
  keychainUnreliable: 'The keychain didn’t store the key correctly. Use a passphrase instead.',

  quitTitle: 'Quitting Ringleaf',
  quitting: 'Quitting…',
  handingOver: 'Syncing',
  wait: 'Wait',
  quitAnyway: 'Quit anyway',
  keepOpen: 'Keep Ringleaf open',
  quitDeadline:
    'Ringleaf will quit within { $limit }. Any remaining changes stay on this device and sync the next time it starts.',
  unsavedTyping: 'Your changes aren’t saved yet',
  unsavedTypingDetail:
    'Ringleaf will quit once they’re saved, or in { $limit } at the latest. Until they’re saved, they’re only a draft on this device.',
  converting: 'Updating encryption',
  convertingDetail:
    'Ringleaf will quit when this finishes, or in { $limit } at the latest. If you quit now, no saved data is lost, but you may need to change the encryption setting again.',
  filesInTransit: 'Files are still transferring',
  filesInTransitDetail:
    'Ringleaf will quit when they finish. If you quit now, you’ll need to add or save the unfinished files again.',
  uploadsStalled: 'Some uploads aren’t finished',
  uploadsStalledDetail: 'They’re paused or have failed. If you quit now, you’ll need to add these files again.',
  reloadDuringUploads: 'Reload and cancel the uploads?',
  reloadDuringUploadsDetail: 'You’ll need to add the unfinished files again.',
  minutes: '{ $count } minutes',
  seconds: '{ $count } seconds',

  safeModeTitle: 'Ringleaf (safe mode)',
  cannotStart: 'Ringleaf can’t start on this device',
  safeModeIntro: 'Your data hasn’t been changed. Sync is paused until the problem is fixed.',
  reason: 'Reason',
  noReason: 'The problem seems to be fixed. Try again.',
  dataFolder: 'Data folder: <code>{ $path }</code>',
  dataFolderUnusable: 'Couldn’t use the data folder: { $reason }',
  storeLocked:
    'Another program has locked Ringleaf’s data. This may be a virus scanner, a backup tool or Ringleaf running from the command line. Close that program or wait for it to finish, then try again.',
  tryAgain: 'Try again',
  showDataFolder: 'Show data folder',

  unlockTitle: 'Unlock Ringleaf',
  unlockHeading: 'Unlock this device',
  unlockIntro: 'Enter your passphrase to unlock this device’s key and start Ringleaf.',
  passphrase: 'Passphrase',
  unlock: 'Unlock',
  unlocking: 'Unlocking…',
  wrongPassphrase: 'Incorrect passphrase. Try again.',
  lostHeading: 'Forgot your passphrase?',
  lostEncrypted:
    'The data on this computer is encrypted. Use your 12 unlock words to unlock it and set a new passphrase.',
  useWords: 'Use unlock words…',
  lostWords:
    'Without these words, the data can’t be recovered. Quit Ringleaf, rename the data folder and rejoin your team with a new invite. Everything on the other devices will sync to this one.',
  lostIntro: 'Your passphrase can’t be recovered, but you can still restore the data on this device:',
  lostQuit: 'Open the data folder, then quit Ringleaf.',
  lostRename: 'Rename <code>identity.key</code>, for example to <code>identity.key.old</code>.',
  lostRejoin:
    'Start Ringleaf and rejoin your team with a new invite, or create a team if this was your only device. Ringleaf will then offer to restore your data.',
});
