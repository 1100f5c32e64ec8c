import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('switcher', {
  teams: 'Teams',
  switchTeam: 'Switch or add a team',
  switchTo: 'Switch to “{ $team }”',
  noTeam: 'No team yet',
  shown: 'current team',
  toMerge: `{ $count ->
    [one] 1 conflict
   *[other] { $count } conflicts
  }`,
  toMergeElsewhere: `{ $count ->
    [one] 1 conflict in another team
   *[other] { $count } conflicts in other teams
  }`,
  oneIsDown: 'Another team isn’t syncing',
  starting: 'Starting…',
  locked: 'Locked',
  failed: 'Couldn’t start',
  left: 'This device is no longer in the team',
  addTeam: 'Create or join a team…',
  addOnlyMe: 'Add “Only me” for private notes',
  onlyMe: 'Only me',
  waitForUploads: 'Finish or cancel your uploads before you switch teams.',
  open: 'Open',
  inTeam: '{ $team }: { $text }',

  remove: 'Remove from list…',
  removeTitle: 'Remove “{ $team }” from the list?',
  removeText: 'Nothing will be deleted. The team’s data stays in this folder:',
  removeEmptyText: 'This team was never set up. If its folder contains notes, the folder will be kept:',
  confirmRemove: 'Remove',
  cancel: 'Cancel',
  close: 'Close',

  othersWork: 'Your other teams aren’t affected.',
  lockedText: 'This team is locked. Enter the passphrase to unlock it.',
  failedText: 'Couldn’t start this team.',
  passphrase: 'Passphrase',
  unlockHeading: 'Unlock this device',
  useWords: 'Use unlock words…',
  wordsTitle: 'Enter unlock words',
  wordsText:
    'Use the sheet of unlock words for this computer and team. The team’s recovery key can’t unlock this computer.',
  twelveWords: 'Unlock words (12 words, in order)',
  newPassphrase: 'New passphrase (at least 8 characters)',
  repeatPassphrase: 'Confirm passphrase',
  passphrasesDiffer: 'Passphrases don’t match.',
  noWords: 'Lost your passphrase and unlock words?',
  noWordsText:
    'Without them, the team’s data on this computer can’t be recovered. { $firstStep } Then rejoin with a new invite to sync everything from the team’s other computers. Finally, remove this computer’s old entry in Team.',
  renameFirst: 'Quit Ringleaf and rename the data folder.',
  unlistFirst: 'Click the team name and choose “Remove from list”.',
  unlock: 'Unlock',
  tryAgain: 'Try again',
  dataFolder: 'Data folder: { $path }',

  copyTitle: 'Copy or move “{ $name }” to another team',
  copyManyTitle: 'Copy or move { $count } items to another team',
  toTeam: 'Destination team',
  toFolder: 'Destination folder',
  how: 'Copy or move',
  copy: 'Copy',
  copyDetail: 'Each team has its own copy. Comments and later changes aren’t shared.',
  move: 'Move',
  moveDetail: 'The original is deleted once the other team has a copy. Comments are moved too.',
  eraseQuestion: 'What should happen to the original in “{ $team }”?',
  erase: 'Delete permanently',
  eraseDetail:
    'No one can read it there any more. Its version history is then gone from both teams, as are comments that haven’t synced to this device. Backups aren’t changed.',
  keep: 'Keep in the Trash',
  keepDetail: 'Everyone there can still read it and its version history until the Trash is emptied.',
  eraseMissing: 'Choose what should happen to the original.',
  willErase:
    'The originals will be deleted permanently from “{ $team }”. Their version history will be gone from both teams.',
  erased: 'The originals and their version history were deleted permanently from “{ $team }”.',
  partlyErased: 'Some originals weren’t deleted permanently. People in “{ $team }” can still see them in the Trash.',
  historyStays:
    'Version history isn’t moved. People in “{ $team }” can still see the content in the Trash and in version history until the Trash is emptied.',
  next: 'Next',
  back: 'Back',
  stop: 'Stop',
  undo: 'Undo',
  reading: 'Preparing…',
  copying: 'Copying to “{ $team }”…',
  removing: 'Copied to “{ $team }”. Deleting originals…',
  undoing: 'Undoing…',
  goesOn: 'You can close this dialog. Ringleaf will continue in the background.',
  notes: `{ $count ->
    [one] 1 note
   *[other] { $count } notes
  }`,
  records: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,
  pictures: `{ $count ->
    [one] 1 image
   *[other] { $count } images
  }`,
  files: `{ $count ->
    [one] 1 file
   *[other] { $count } files
  }`,
  willGo: 'These items ({ $size }) will be added to “{ $folder }” in “{ $team }”:',
  alreadyThere: `{ $count ->
    [one] 1 item already exists with the same content.
   *[other] { $count } items already exist with the same content.
  }`,
  staying: `{ $count ->
    [one] 1 item needs attention:
   *[other] { $count } items need attention:
  }`,
  andMore: 'and { $count } more',
  maybeStale: 'Some devices are offline. Anything stored only on those devices stays in this team.',
  sharedFiles: `{ $count ->
    [one] 1 file also stays in this team because other notes may use it.
   *[other] { $count } files also stay in this team because other notes may use them.
  }`,
  copied: `{ $count ->
    [one] Copied 1 item to “{ $team }”.
   *[other] Copied { $count } items to “{ $team }”.
  }`,
  moved: `{ $count ->
    [one] Moved 1 item to “{ $team }”.
   *[other] Moved { $count } items to “{ $team }”.
  }`,
  stopped: `{ $count ->
    [one] Stopped after copying 1 item to “{ $team }”.
   *[other] Stopped after copying { $count } items to “{ $team }”.
  }`,
  undone: 'Changes undone.',
  partlyUndone: 'Couldn’t undo all changes.',
  partlyFailed: 'Finished with errors.',
  nothingCopied: 'Couldn’t copy any items to “{ $team }”.',
  keptThere: `{ $count ->
    [one] 1 item was kept in “{ $team }” because it was edited there or is missing from this team.
   *[other] { $count } items were kept in “{ $team }” because they were edited there or are missing from this team.
  }`,
  plainTarget:
    '“{ $team }” isn’t encrypted on this computer. Anything you copy or move there will be stored unencrypted.',
});
