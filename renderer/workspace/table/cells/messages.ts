import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableCells', {
  takeOne: 'Decrease by 1',
  addOne: 'Increase by 1',
  adds: 'Add { $amount } (new total: { $sum })',
  takes: 'Subtract { $amount } (new total: { $sum })',
  noNumberToAddTo: 'The cell in “{ $name }” doesn’t contain a number. Correct or deselect it.',
  tooManyCounts: 'You can adjust up to { $count } counts at once.',
  fileMissing: '“{ $name }” was deleted or hasn’t synced to this device yet.',
  computed: 'This column is calculated. Edit its formula from the column header.',
  notACount: 'You can only increase or decrease numbers in a count column.',
});
