import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableCells', {
  takeOne: 'Take one',
  addOne: 'Add one',
  adds: 'Adds { $amount }, makes { $sum }',
  takes: 'Takes { $amount }, leaves { $sum }',
  noNumberToAddTo: '“{ $name }” has no number to add to. Correct that cell, or leave it out.',
  tooManyCounts: 'Select at most { $count } counts to add to them at once.',
  fileMissing: '“{ $name }” was deleted, or has not reached this device yet.',
  computed: 'A formula computes this column. Change it in the column’s heading.',
  notACount: 'Only a number in a count column can be raised or lowered.',
});
