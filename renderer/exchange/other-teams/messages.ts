import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('switcher', {
  teams: 'Teams',
  switchTeam: 'Switch or add a team',
  switchTo: 'Switch to “{ $team }”',
  noTeam: 'No team yet',
  shown: 'shown',
  toMerge: '{ $count } to merge',
  toMergeElsewhere: '{ $count } to merge in other teams',
  oneIsDown: 'Another team is not open, and does not sync',
  starting: 'Starting…',
  locked: 'Waits for its passphrase',
  failed: 'Could not start',
  left: 'This device is no longer in it',
  addTeam: 'Start or join another team…',
  addOnlyMe: 'Add “Only me”, for private notes',
  onlyMe: 'Only me',
  waitForUploads: 'Files are still being added. Switch when they are done.',
  open: 'Open',
  inTeam: '{ $team }: { $text }',

  remove: 'Take off this list…',
  removeTitle: 'Take “{ $team }” off the list?',
  removeText: 'Nothing is deleted. Its data stays in this folder:',
  removeEmptyText: 'It was never in a team. If its folder holds any notes, the folder stays:',
  confirmRemove: 'Take off the list',
  cancel: 'Cancel',
  close: 'Close',

  othersWork: 'Your other teams keep working.',
  lockedText: 'The key of this team is encrypted.',
  failedText: 'This team could not start.',
  passphrase: 'Passphrase',
  unlockHeading: 'Unlock this device',
  useWords: 'Use the unlock words…',
  wordsTitle: 'This computer’s unlock words',
  wordsText: 'Take the sheet that names this computer and this team. The team’s recovery words do not work here.',
  twelveWords: 'The twelve unlock words, in order',
  newPassphrase: 'New passphrase, of at least 8 characters',
  repeatPassphrase: 'The same again',
  passphrasesDiffer: 'These two differ.',
  noWords: 'If you have neither passphrase nor words',
  noWordsText:
    'Nobody can read this team’s data on this computer then. { $firstStep } A new invitation then gets you everything that the team’s other computers have. Afterwards, remove this computer’s old entry in Team.',
  renameFirst: 'Quit Ringleaf and give the data folder another name.',
  unlistFirst: 'Click the team’s name and take it off the list.',
  unlock: 'Unlock',
  tryAgain: 'Try again',
  dataFolder: 'Its data is in { $path }.',

  copyTitle: '“{ $name }” to another team',
  copyManyTitle: '{ $count } items to another team',
  toTeam: 'To the team',
  toFolder: 'Into its folder',
  how: 'Copy or move',
  copy: 'Copy',
  copyDetail: 'Both teams have it. Comments and later changes stay in the team where they are made.',
  move: 'Move',
  moveDetail: 'It is deleted here once the other team has it. Its comments go along.',
  historyStays:
    'The history stays behind. People in “{ $team }” can still read it in the Trash and in earlier versions, until the Trash is emptied.',
  next: 'Next',
  back: 'Back',
  stop: 'Stop',
  undo: 'Undo',
  reading: 'Looking at what goes along…',
  copying: 'Copying to “{ $team }”…',
  removing: 'Deleting here what “{ $team }” has…',
  undoing: 'Undoing…',
  goesOn: 'This goes on when you close the window.',
  notes: `{ $count ->
    [one] 1 note
   *[other] { $count } notes
  }`,
  records: `{ $count ->
    [one] 1 record
   *[other] { $count } records
  }`,
  pictures: `{ $count ->
    [one] 1 picture
   *[other] { $count } pictures
  }`,
  files: `{ $count ->
    [one] 1 file
   *[other] { $count } files
  }`,
  willGo: 'For “{ $folder }” in “{ $team }”, { $size } in all:',
  alreadyThere: `{ $count ->
    [one] One is there already, with the same content.
   *[other] { $count } are there already, with the same content.
  }`,
  staying: `{ $count ->
    [one] One needs a look:
   *[other] { $count } need a look:
  }`,
  andMore: 'and { $count } more',
  maybeStale: 'Some devices are offline. What only they have stays in this team.',
  sharedFiles: `{ $count ->
    [one] One file stays here too, because other notes may use it.
   *[other] { $count } files stay here too, because other notes may use them.
  }`,
  copied: 'Copied to “{ $team }”: { $count }.',
  moved: 'Moved to “{ $team }”: { $count }.',
  stopped: 'Stopped. Copied to “{ $team }” so far: { $count }.',
  undone: 'Undone.',
  partlyUndone: 'Not everything could be undone.',
  partlyFailed: 'Not everything worked.',
  nothingCopied: 'Nothing could be copied to “{ $team }”.',
  keptThere: `{ $count ->
    [one] One stays in “{ $team }”, because it was changed there or is missing here.
   *[other] { $count } stay in “{ $team }”, because they were changed there or are missing here.
  }`,
  plainTarget: '“{ $team }” is not encrypted on this computer. Anything you copy or move there is stored unencrypted.',
});
