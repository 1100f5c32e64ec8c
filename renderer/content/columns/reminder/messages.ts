import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('reminderFields', {
  remind: 'Remind of this date',
  who: 'Who is reminded',
  everybody: 'Everybody',
  personIn: 'The person in “{ $label }”',
  noPersonColumn: 'To remind one person for each row, add a column of the kind Person.',
  daysBefore: 'Days before',
  repeat: 'Repeat',
  every: 'Every',
  unit: 'Unit',
  day: `{ $count ->
    [one] day
   *[other] days
  }`,
  week: `{ $count ->
    [one] week
   *[other] weeks
  }`,
  month: `{ $count ->
    [one] month
   *[other] months
  }`,
  year: `{ $count ->
    [one] year
   *[other] years
  }`,
  singleHint: 'A date stays under Due until somebody marks it as done.',
  repeatHint: 'Marking a date as done under Due moves it to the next one.',
});
