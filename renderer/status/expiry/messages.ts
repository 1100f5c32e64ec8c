import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('expiryRule', {
  noRule: 'Automatic deletion is off.',
  byDate: 'Rows move to the Trash after the date in “{ $column }”. Restored rows aren’t deleted again.',
  byDays: `{ $count ->
    [one] Items in this folder move to the Trash after one day without changes.
   *[other] Items in this folder move to the Trash after { $count } days without changes.
  }`,
  bySeconds: `{ $count ->
    [one] Items in this folder move to the Trash after one second without changes.
   *[other] Items in this folder move to the Trash after { $count } seconds without changes.
  }`,
  withConflicts: 'Items with conflicts are included once all their versions have expired.',
  paused: `{ $reason ->
    [alone] Paused on this device until another device is online to confirm the time.
    [column] Stopped because the column was deleted or is no longer a date column. An admin can change the rule in the folder’s settings.
    [lww] Paused because this folder keeps only the latest change in a conflict.
    [imported] Paused because this rule came from another team’s backup. An admin can apply it again.
   *[clocks] Paused because this device’s clock may be wrong.
  }`,
  oldRowsGo: 'Rows added with a past date move to the Trash immediately.',
  leavesDisk: 'The files are also removed from the folder on this computer.',
  isLabel: 'This rule can’t find its date column. Select the column again in the folder’s settings.',
  noField: 'This rule can’t find any dates. None of the rows checked has this column.',
  milliseconds:
    'Some rows won’t be deleted because this older rule ignores times in milliseconds. Turn it off and on again to include them.',
  noTime: 'Some rows won’t be deleted because they don’t have a valid date.',
});
