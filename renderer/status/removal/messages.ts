import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('removal', {
  admittedBy: 'Added by { $name } on { $date }',
  admitted: `{ $count ->
    [one] Devices that joined through this one stay in the team. If it was stolen, also remove any you don’t recognise:
   *[other] Devices that joined through these stay in the team. If one was stolen, also remove any you don’t recognise:
  }`,
  admin: 'Admin',
  thisDevice: 'This device',
  lastOwner: `{ $count ->
    [one] This device may have the only copies of some data. If it still works, start Ringleaf on it and leave the team from there.
   *[other] These devices may have the only copies of some data. If they still work, start Ringleaf on each and leave the team from there.
  }`,
  acceptLoss: 'Remove even if data is lost',
});
