import { translator } from '../i18n/translator.ts';

export const t = translator('aliases', {
  sameName: 'These are the same name.',
  nameInUse: 'The device “{ $device }” still uses the name { $name }. Correct the name there.',
  tooManyAliases: 'A team can keep at most { $max } former names.',
  noDevices: 'Name at least one device in “members” or “phones”.',
  tooManyPhoneOrders:
    'At most { $max } phones can wait for a change. Start their computers, or remove those from the team.',
  phoneOrderNotHeard:
    'This device stays an administrator, because nobody has received the change of the phone yet. Try again when the phone’s computer or another administrator is online.',
  removesItself: 'This device cannot remove itself. Remove the other devices, and then leave the team.',
});
