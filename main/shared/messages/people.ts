import { translator } from '../i18n/translator.ts';

export const t = translator('aliases', {
  sameName: 'These are the same name.',
  nameInUse: 'The device “{ $device }” still uses the name { $name }. Correct the name there.',
  tooManyAliases: 'A team can keep at most { $max } former names.',
  laterFormat: 'A later release of Ringleaf wrote the former names. Update this device.',
  removesItself: 'This device cannot remove itself. Remove the other devices, and then leave the team.',
});
