import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('passages', {
  chooseEach: 'Or choose change by change ({ $key })',
  change: 'Change { $number } of { $count }',
  nothing: 'nothing',
  newLine: 'new line',
  space: 'space',
  combined: 'chosen change by change',
  changesLeft: `{ $count ->
    [one] one change still to choose
   *[other] { $count } changes still to choose
  }`,
});
