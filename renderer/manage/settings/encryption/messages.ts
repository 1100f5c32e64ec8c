import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('encryptionSwitch', {
  heading: 'Encryption',
  switch: 'Encrypt this team’s data on this computer',
  offHint: 'Protects your notes, tables and files if this computer is lost or stolen.',
  onHint: 'Your data is encrypted. Store your unlock words separately from this computer.',
  convertingHint: 'Updating encryption. Syncing and saving are paused until this finishes.',
  offer: 'This team isn’t encrypted on this computer. Each team has its own encryption setting.',
  offerAction: 'Encrypt…',
  dismiss: 'Dismiss',
  aboutTitle: 'Encrypt data on this computer',
  aboutText:
    'Ringleaf will encrypt the notes, tables, files and drafts in “{ $team }”, including their titles. You can keep working as usual afterwards.',
  newTeamText:
    'Another team on this computer is encrypted, so Ringleaf will encrypt “{ $team }” too. Each team has its own unlock words.',
  decline: 'Don’t encrypt',
  staysPlain: 'What isn’t encrypted',
  plainOpened: 'Files you open in other apps',
  plainExports: 'Exports and mirrors',
  plainBackups: 'Backups without a passphrase and older archives',
  plainHistory: 'Browser history, notifications, the spelling dictionary and team names',
  plainDrafts: 'Older drafts and titles stored by a web browser',
  plainTraces: 'Traces of old data that disk recovery tools can find',
  plainPhones: 'Data stored on phones',
  plainOthers: 'Other computers and other teams, which each have their own setting',
  plainPlaces: 'On this computer, this includes:',
  next: 'Next',
  protectTitle: 'Choose how to unlock your data',
  protectText:
    'The keychain unlocks your data when you log in to this computer, so use a strong account password. A passphrase is a long password just for Ringleaf.',
  passphraseTitle: 'Choose a passphrase',
  passphraseText: 'Use a long password of at least 8 characters. You’ll need to enter it each time Ringleaf starts.',
  protectionStays:
    'Your data wasn’t encrypted, but the passphrase or keychain you chose is still in use. You can change this in Advanced.',
  wordsTitle: 'Save your unlock words',
  wordsText:
    'If you forget your passphrase or the keychain is reset, these words are the only way to unlock your data. Print them or write them down now. They won’t be shown again.',
  wordsScope: 'These words only work for “{ $team }” on the computer “{ $name }”. They aren’t the team’s recovery key.',
  wordsKeep: 'Anyone with these words and the computer can read your data. Store them separately.',
  print: 'Print…',
  sheetTitle: 'Unlock words for the computer “{ $name }”',
  sheetLocked: 'If you can’t unlock Ringleaf on this computer',
  sheetSteps:
    'Start Ringleaf, choose “Use unlock words…” and enter the words and a new passphrase. Without the desktop app, run “ringleaf start --recover”.',
  sheetLimits:
    'These words aren’t a backup of your data. If you turn encryption off and on again, you’ll get new words.',
  confirmTitle: 'Confirm your unlock words',
  confirmText:
    'Enter the words you saved to check that they’re correct. Encryption can take a few minutes, during which syncing and saving are paused.',
  twelveWords: 'Your 12 unlock words, in order',
  back: 'Back',
  encrypt: 'Encrypt',
  offTitle: 'Turn off encryption?',
  offText:
    'Anyone with access to this computer will be able to read the team’s data, unless the disk itself is encrypted. Your passphrase or keychain will stay in use.',
  switchOff: 'Turn off',
});
