import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('expiry', {
  heading: 'Automatic deletion',
  noRule: 'Nothing in this folder is deleted automatically.',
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
    [lww] Paused, because the last write wins in this folder.
    [imported] Paused, because this rule came with a backup of another team. An administrator can apply it again.
   *[clocks] Paused on this device, because its clock may be wrong.
  }`,
  never: 'Never',
  whenUnchanged: 'When unchanged for',
  afterDate: 'After the date in “{ $column }”',
  days: 'days',
  apply: 'Apply rule',
  confirmTitle: 'Delete automatically, for the whole team?',
  confirm: 'Delete automatically',
  dueNow: `{ $count ->
    [0] Nothing goes to the trash now.
    [one] One record goes to the trash now.
   *[other] { $count } records go to the trash now.
  }`,
  waiting: `{ $count ->
    [one] One record is already older. Its time counts from the day on which the folder got such a rule.
   *[other] { $count } records are already older. Their time counts from the day on which the folder got such a rule.
  }`,
  erased: 'This folder keeps no earlier versions, so nothing can be brought back from the trash.',
  pictures: 'Pictures and attachments are deleted by their own age, even if a note still shows them.',
  incomplete: 'Not all records could be checked, so there may be more.',
});
