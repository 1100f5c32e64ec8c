import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('passages', {
  chooseEach: 'Or choose change by change',
  change: 'Change { $number } of { $count }',
  nothing: 'nothing',
  newLine: 'new line',
  space: 'space',
  combined: 'change by change',
  changesLeft: `{ $count ->
    [one] one change still to choose
   *[other] { $count } changes still to choose
  }`,
});
