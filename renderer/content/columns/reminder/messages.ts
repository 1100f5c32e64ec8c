import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('reminderFields', {
  remind: 'Send a reminder',
  who: 'Remind',
  everybody: 'Everyone',
  personIn: 'Person in “{ $label }”',
  noPersonColumn: 'To remind a different person for each row, add a Person column.',
  daysBefore: 'Days before',
  rows: 'Apply to',
  allRows: 'All rows',
  dependingOn: 'Based on “{ $label }”',
  condition: 'Condition',
  unless: 'Unless “{ $label }” is',
  onlyIf: 'Only if “{ $label }” is',
  ticked: 'Checked',
  notTicked: 'Unchecked',
  interval: 'Interval',
  sameInterval: 'Same for all rows',
  numberIn: 'Number in “{ $label }”',
  noNumberColumn: 'To set an interval for each row, add a Number column.',
  everyIfEmpty: 'Default interval',
  repeat: 'Repeat',
  fromDone: 'Repeat from completion date',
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
  singleHint: 'The reminder stays in the Inbox until someone marks it as done.',
  repeatHint: 'Marking the reminder as done in the Inbox sets the next date.',
});
