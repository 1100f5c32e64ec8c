import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('due', {
  title: 'Due',
  loading: 'Loading reminders…',
  failed: 'Couldn’t load reminders',
  notRefreshed: 'This list may be out of date. { $reason }',
  me: 'You have nothing due in the next { $count } days.',
  all: 'Your team has nothing due in the next { $count } days.',
  whom: 'Filter by person',
  forMe: 'For me',
  forAll: 'Whole team',
  ahead: 'Date range',
  nextDays: 'Next { $count } days',
  overdue: 'Overdue',
  today: 'Today',
  coming: 'Upcoming',
  day: `{ $count ->
    [one] every day
   *[other] every { $count } days
  }`,
  week: `{ $count ->
    [one] every week
   *[other] every { $count } weeks
  }`,
  month: `{ $count ->
    [one] every month
   *[other] every { $count } months
  }`,
  year: `{ $count ->
    [one] every year
   *[other] every { $count } years
  }`,
  done: 'Done',
  doneLabel: 'Mark as done: { $title }, { $column }, { $date }',
  undo: 'Undo',
  undoLabel: 'Undo: { $title }, { $column }, { $date }',
  markedDone: 'Marked { $title } as done',
  isDone: 'done',
  isDoneUntil: 'done, next due { $date }',
  changedMeanwhile: 'Someone has already completed or changed this reminder.',
  cannotUndo: 'Couldn’t undo because the date has changed again.',
  notSaved: 'Couldn’t save your change. { $reason }',
  partial: 'Reminders in “{ $folder }” may be missing because some devices didn’t respond.',
  partialLink: 'Keep folder on every device',
  shownOf: 'Showing the first { $shown } of { $total } reminders.',
  showMore: 'Show more',
  open: 'Open',
});
