import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('encryptionSwitch', {
  heading: 'If this computer is lost',
  switch: 'Encrypt this team’s data on this computer',
  offHint: 'Keeps whoever finds or steals the computer from reading your notes, tables and files.',
  onHint: 'The data is encrypted. Keep the sheet with the unlock words apart from the computer.',
  convertingHint: 'The change is in progress. Syncing and saving wait until it is done.',
  offer: 'This team is not encrypted on this computer. Each team has its own encryption setting.',
  offerAction: 'Encrypt…',
  dismiss: 'Dismiss',
  aboutTitle: 'Encrypt the data on this computer',
  aboutText:
    'Ringleaf encrypts the notes, tables, files and drafts of “{ $team }”, with their titles. You work as before.',
  staysPlain: 'What stays unencrypted',
  plainOpened: 'Files that you open in other programs',
  plainExports: 'Exports, and folders kept in step with Ringleaf',
  plainBackups: 'Backups without a passphrase, and earlier archives',
  plainHistory: 'Your browser’s history, notifications, the spelling dictionary and team names',
  plainDrafts: 'Earlier drafts and titles that a web browser has stored',
  plainTraces: 'Traces on the disk from before, which special tools can find',
  plainPhones: 'What phones have stored',
  plainOthers: 'Other computers, and other teams on this one: each has its own switch',
  plainPlaces: 'On this computer, that includes:',
  next: 'Next',
  protectTitle: 'Choose what unlocks the data',
  protectText:
    'The keychain unlocks it when you log in to this computer, so your account needs a good password. A passphrase is a long password just for Ringleaf.',
  passphraseTitle: 'Choose a passphrase',
  passphraseText:
    'A passphrase is a long password, of at least 8 characters. From now on, Ringleaf asks for it at each start.',
  protectionStays:
    'The data is not encrypted, but the passphrase or keychain that you chose stays in use. You can change it under Advanced.',
  wordsTitle: 'This computer’s unlock words',
  wordsText:
    'If you forget the passphrase or the keychain is reset, only these words open the data. Print them or write them down now: they are not shown later.',
  wordsScope: 'They work only for “{ $team }” on the computer “{ $name }”. They are not the team’s recovery words.',
  wordsKeep: 'Whoever has these words and the computer can read the data. Keep them apart.',
  print: 'Print…',
  sheetTitle: 'Unlock words for the computer “{ $name }”',
  sheetLocked: 'If Ringleaf no longer opens on this computer',
  sheetSteps:
    'Start Ringleaf, choose “Use the unlock words…”, and type the words and a new passphrase. Without the desktop app, run “ringleaf start --recover”.',
  sheetLimits: 'The words are no backup of your data. If you switch encryption off and on again, you get new words.',
  confirmTitle: 'Type the words from your sheet',
  confirmText:
    'This checks that your sheet is right. Encrypting can then take a few minutes, while syncing and saving wait.',
  twelveWords: 'The twelve unlock words, in order',
  back: 'Back',
  encrypt: 'Encrypt',
  offTitle: 'Switch encryption off?',
  offText:
    'Whoever gets this computer can then read the team’s data, unless the system encrypts the disk. Your passphrase or keychain stays in use.',
  switchOff: 'Switch off',
});
