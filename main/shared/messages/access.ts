import { translator } from '../i18n/translator.ts';

export const t = translator('accessErrors', {
  needsEditor: 'This device may only read. An administrator can change that: { $names }.',
  needsAdmin: 'Only an administrator can do this: { $names }.',
  phoneReadOnly: 'This phone may only read. That can be changed on the computer.',
  forbidden: 'This device may not do this: { $reason }',
  accessOff: 'Everybody in this team may do everything. Switch access on first.',
  accessStaysOn: 'Access cannot be switched off. To let everybody do everything, make every device an administrator.',
  wordCount: 'There are 12 recovery words, and you entered { $count }.',
  wordUnknown: 'Word { $position } is not a recovery word. Check its spelling.',
  unlockWordCount: 'There are 12 unlock words, and you entered { $count }.',
  unlockWordUnknown: 'Word { $position } is not an unlock word. Check its spelling.',
  notRecoveryWords:
    'These look like the unlock words of a computer. Enter the recovery words of the team. If you did, a word is wrong.',
  notUnlockWords:
    'These look like the recovery words of a team. Enter the unlock words of this computer. If you did, a word is wrong.',
  wordsMistyped: 'A word is wrong, or the order is. Compare them with the sheet.',
  wordsRefused: 'These words are not valid here. They were revoked, belong to another team, or are mistyped.',
});
