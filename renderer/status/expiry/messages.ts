import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('expiryRule', {
  noRule: 'Nothing here is deleted automatically.',
  byDate: 'A row goes to the trash after the date in “{ $column }” has passed. If you bring it back, it stays.',
  byDays: `{ $count ->
    [one] Everything in this folder goes to the trash after one day without a change.
   *[other] Everything in this folder goes to the trash after { $count } days without a change.
  }`,
  bySeconds: `{ $count ->
    [one] Everything in this folder goes to the trash after one second without a change.
   *[other] Everything in this folder goes to the trash after { $count } seconds without a change.
  }`,
  paused: `{ $reason ->
    [alone] Paused on this device until another device is online to confirm the time.
    [column] Stopped, because this column was deleted or no longer holds dates. An administrator can change the rule in the folder’s settings.
    [lww] Paused, because the last write wins in this folder.
    [imported] Paused, because this rule came with a backup of another team. An administrator can apply it again.
   *[clocks] Paused on this device, because its clock may be wrong.
  }`,
  oldRowsGo: 'Rows that arrive with an old date go to the trash at once.',
  leavesDisk: 'The files are then also removed from the folder on this computer.',
  isLabel:
    'This rule finds no dates, because it names the column by its heading. Choose the column in the folder’s settings.',
  noField: 'This rule finds no dates, because none of the checked rows has such a column.',
  milliseconds: 'Some rows give their time in milliseconds instead of seconds. They are never deleted.',
  noTime: 'Some rows have something other than a date there. They are never deleted.',
});
