import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('expiry', {
  heading: 'Automatic deletion',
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
  pictures: 'Pictures and attachments stay as long as a note or row links to them.',
  mirrors: 'If somebody keeps this folder on their disk, the files are removed there too.',
  incomplete: 'Not all records could be checked, so there may be more.',
});
