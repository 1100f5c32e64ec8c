import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('expiry', {
  heading: 'Automatic deletion',
  never: 'Never',
  whenUnchanged: 'When unchanged for',
  afterDate: 'After the date in “{ $column }”',
  days: 'days',
  includeConflicts: 'Include items with conflicts',
  apply: 'Apply rule',
  confirmTitle: 'Turn on automatic deletion for the whole team?',
  confirm: 'Turn on',
  dueNow: `{ $count ->
    [0] No items will move to the Trash now.
    [one] 1 item will move to the Trash now.
   *[other] { $count } items will move to the Trash now.
  }`,
  waiting: `{ $count ->
    [one] 1 item is already past the limit. Its age is counted from the day automatic deletion was turned on for this folder.
   *[other] { $count } items are already past the limit. Their age is counted from the day automatic deletion was turned on for this folder.
  }`,
  erased: 'Version history is off for this folder, so items can’t be restored from the Trash.',
  pictures: 'Images and attachments are kept as long as a note or row links to them.',
  mirrors: 'The files will also be removed from any mirrors of this folder.',
  incomplete: 'Some items couldn’t be checked, so more may be affected.',
});
