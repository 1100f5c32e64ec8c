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
  exportRecords: 'Export Records…',
  print: 'Print…',
  palette: 'Find or Do…',
  guide: 'How Do I …?',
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

  contextPastePlain: 'Paste without format',
  contextSelectAll: 'Select all',
  noSuggestions: 'No suggestions',
  addToDictionary: 'Add to dictionary',
  lookUp: 'Look up “{ $text }”',

  trayOpen: 'Open Ringleaf',
  trayPause: 'Pause notifications',
  inTeam: '{ $team }: { $text }',
  teamLocked: 'Waits for its passphrase',
  teamFailed: 'Could not start',
  trayQuit: 'Quit',
  trayConflicts: '{ $count } to merge',
  starting: 'Starting…',
  stopped: 'Stopped',
  noTeam: 'Not in a team yet',
  hintsQueued: `Safe to close. { $count ->
    [one] 1 change to sync
   *[other] { $count } changes to sync
  }`,
  alone: 'Nobody else is in the team yet',
  isolated: 'No other device is here',
  fetching: 'Fetching what the team has written',
  inSync: `{ $count ->
    [one] In step with 1 other device
   *[other] In step with { $count } other devices
  }`,
  removed: 'This device was removed from its team',
  readOnly: 'This device takes no writes now',

  conflictTitle: `{ $count ->
    [one] A record was changed by two people
   *[other] { $count } records were changed by two people
  }`,
  unstoredTitle: 'Your last save is not stored',
  unstoredBody: 'Open Ringleaf to see why.',
  conflictBody: 'Open Ringleaf to merge.',
  conflictMore: 'and { $count } more',
  notificationFailed: 'The system did not show a notification.',

  closeToTray: 'Keep Ringleaf running when its window is closed?',
  closeToTrayDetail:
    'It stays in the tray, so that your team’s changes keep arriving and yours reach the others. You can change this under Settings.',
  keepRunning: 'Keep running',
  quitWhenClosed: 'Quit when closed',
  cancel: 'Cancel',
  diagnosticsTitle: 'Save diagnostics',
  diagnosticsSaved: 'The diagnostics were saved. Look through them before you pass them on.',
  diagnosticsFailed: 'The diagnostics could not be saved.',
  settingFailed: 'The setting could not be kept.',
  loginNeedsDefaultFolder: 'macOS starts only the usual data folder at login',
  saveFile: 'Save { $name }',
  fileTruncated: 'The file has ended before its end.',
  memberStarting: 'Ringleaf is starting. Try again.',
  copiesChanged: 'Files that you opened from Ringleaf were changed',
  copiesChangedDetail:
    'Your team does not have these changes. To share them, add the files to Ringleaf again. They stay here until you delete them:',
  showFiles: 'Show the files',
  remindLater: 'Remind me at the next start',

  // The names of keychains are used inside sentences.
  keyring: 'the keyring of this session',
  kwallet: 'KWallet',
  macKeychain: 'the keychain of macOS',
  windowsKeychain: 'the data protection of Windows',
  noKeychain: 'No keychain was found in this desktop session.',
  keychainDenied: 'No access was given to { $keychain }: it does not run, is locked, or somebody said no.',
  keychainFailed: 'It took nothing. Try again, or choose a passphrase.',
  keychainUnreliable: 'It did not keep what it was given. Choose a passphrase.',

  quitTitle: 'Quitting Ringleaf',
  quitting: 'Quitting…',
  handingOver: 'Handing over',
  wait: 'Wait',
  quitAnyway: 'Quit anyway',
  keepOpen: 'Keep Ringleaf open',
  quitDeadline:
    'Ringleaf quits by itself within { $limit }; what is left is kept here, and handed over at the next start.',
  unsavedTyping: 'Your typing is not saved yet',
  unsavedTypingDetail:
    'Ringleaf quits by itself as soon as it is saved, and within { $limit } at the latest. Until it is saved, it is only a draft on this device.',
  converting: 'The encryption is being changed',
  convertingDetail:
    'Quitting now loses no saved data, but you may have to change the encryption again. Ringleaf quits by itself when it has finished, and within { $limit } at the latest.',
  filesInTransit: 'Files are still on their way',
  filesInTransitDetail:
    'What is not whole when Ringleaf quits has to be added or saved again. It quits by itself as soon as they are whole, and within { $limit } at the latest.',
  minutes: '{ $count } minutes',
  seconds: '{ $count } seconds',

  safeModeTitle: 'Ringleaf: safe mode',
  cannotStart: 'Ringleaf cannot start on this device',
  safeModeIntro: 'Your records are where they were. Nothing is being sent or received until this is solved.',
  reason: 'Reason',
  noReason: 'None any more: try again.',
  dataFolder: 'Data folder: <code>{ $path }</code>',
  dataFolderUnusable: 'The data folder cannot be used: { $reason }',
  tryAgain: 'Try again',
  showDataFolder: 'Show the data folder',

  unlockTitle: 'Ringleaf: unlock',
  unlockHeading: 'Unlock this device',
  unlockIntro: 'The key by which your team knows this device is encrypted. Ringleaf starts when it is open.',
  passphrase: 'Passphrase',
  unlock: 'Unlock',
  unlocking: 'Opening the key…',
  wrongPassphrase: 'That is not the passphrase. Nothing was changed: try again.',
  lostHeading: 'If the passphrase is lost',
  lostEncrypted:
    'The records on this computer are encrypted. Its 12 unlock words open them, and you choose a new passphrase.',
  useWords: 'Use the unlock words…',
  lostWords:
    'Without the words, nobody can read them. Quit Ringleaf, give the data folder another name, and join your team with a new invitation. You get everything that the other devices have.',
  lostIntro: 'Nobody can bring it back, but the records on this device can be read without it:',
  lostQuit: 'Open the data folder, and quit Ringleaf.',
  lostRename: 'Give the file <code>identity.key</code> another name, such as <code>identity.key.old</code>.',
  lostRejoin:
    'Start Ringleaf. Join your team with a new invitation, or start one if this was your only device. It then offers to bring your records back.',
});
