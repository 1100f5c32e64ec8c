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
  wordsMistyped: 'A word is wrong, or the order is. Compare them with the sheet.',
  wordsRefused: 'These words are not valid here. They were revoked, belong to another team, or are mistyped.',
});
