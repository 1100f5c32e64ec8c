import { translator } from '../i18n/translator.ts';

export const t = translator('accessErrors', {
  needsEditor: 'This device has read-only access. To edit, ask an admin ({ $names }).',
  needsAdmin: 'Only an admin can do this. Ask { $names }.',
  phoneReadOnly: 'This phone has read-only access. You can change this on the computer it connects to.',
  forbidden: 'This device doesn’t have permission to do this: { $reason }',
  accessOff: 'Everyone in this team has full access. Turn on permissions first.',
  accessStaysOn: 'Permissions can’t be turned off. To give everyone full access, make every device an admin.',
  wordCount: 'A recovery key has 12 words. You entered { $count }.',
  wordUnknown: 'Word { $position } isn’t valid. Check the spelling.',
  unlockWordCount: 'Enter exactly 12 unlock words. You entered { $count }.',
  unlockWordUnknown: 'Word { $position } isn’t a valid unlock word. Check the spelling.',
  notRecoveryWords: 'These look like a computer’s unlock words. Enter the team’s recovery key, or check for a typo.',
  notUnlockWords: 'This looks like a team’s recovery key. Enter this computer’s unlock words, or check for a typo.',
  wordsMistyped: 'A word is incorrect or out of order. Check the words against your saved copy.',
  wordsRefused: 'This recovery key isn’t valid. It may be mistyped, revoked or for another team.',
});
