import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('reminderFields', {
  remind: 'Remind of this date',
  who: 'Who is reminded',
  everybody: 'Everybody',
  personIn: 'The person in “{ $label }”',
  noPersonColumn: 'To remind one person for each row, add a column of the kind Person.',
  daysBefore: 'Days before',
  rows: 'Which rows',
  allRows: 'All rows',
  dependingOn: 'Depending on “{ $label }”',
  condition: 'Condition',
  unless: 'Not if “{ $label }” is',
  onlyIf: 'Only if “{ $label }” is',
  ticked: 'Ticked',
  notTicked: 'Not ticked',
  interval: 'Interval',
  sameInterval: 'The same for all rows',
  numberIn: 'The number in “{ $label }”',
  noNumberColumn: 'To give each row its own interval, add a column of the kind Number.',
  everyIfEmpty: 'If empty, every',
  repeat: 'Repeat',
  fromDone: 'Count from the day it is done',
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
  singleHint: 'A date stays in the Inbox until somebody marks it as done.',
  repeatHint: 'Marking a date as done in the Inbox moves it to the next one.',
});
