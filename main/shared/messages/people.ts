import { translator } from '../i18n/translator.ts';

export const t = translator('aliases', {
  sameName: 'Choose two different names.',
  nameInUse: 'The device “{ $device }” still uses the name { $name }. Change the name on that device.',
  tooManyAliases: 'A team can have up to { $max } former names.',
  noDevices: 'Specify at least one device in “members” or “phones”.',
  tooManyPhoneOrders:
    'Up to { $max } phones can have pending changes. Bring their computers online, or remove those computers from the team.',
  phoneOrderNotHeard:
    'This device is still an admin because the change to the phone hasn’t synced yet. Try again when the phone’s computer or another admin is online.',
  removesItself: 'This device can’t remove itself. Remove the other devices, then leave the team.',
});
