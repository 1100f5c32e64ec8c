import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('passages', {
  chooseEach: 'Or review each change',
  change: 'Change { $number } of { $count }',
  nothing: 'no text',
  newLine: 'line break',
  space: 'space',
  combined: 'selected individually',
  changesLeft: `{ $count ->
    [one] { $count } unresolved change
   *[other] { $count } unresolved changes
  }`,
});
