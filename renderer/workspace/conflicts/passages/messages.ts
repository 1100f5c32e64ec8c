import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('passages', {
  original: 'Original',
  originalText: 'Original: { $text }',
  addNothing: 'Add nothing',
  removed: 'Removed',
  blank: 'No text',
  keepBoth: `{ $count ->
    [2] Keep both
   *[other] Keep all
  }`,
  interdependent: 'This change may conflict with another change in this text.',
  automatic: 'Merged automatically',
  review: 'Review',
  unchangedLines: `{ $count ->
    [one] Show { $count } unchanged line
   *[other] Show { $count } unchanged lines
  }`,
  combine: 'Combine changes',
  change: 'Change { $number } of { $count }',
  nothing: 'no text',
  newLine: 'line break',
  space: 'space',
  changesLeft: `{ $count ->
    [one] { $count } unresolved change
   *[other] { $count } unresolved changes
  }`,
});
