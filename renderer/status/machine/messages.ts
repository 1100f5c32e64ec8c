import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('machine', {
  sharedMachine: 'This device and { $names } have the same machine ID, so they share one copy.',
  sharedMachineAdvice: 'Change this only if they’re separate computers, such as clones of one disk image.',
  ownMachine: 'Count as a separate computer',
  ownMachineSet: 'This device now counts as a separate computer',
});
