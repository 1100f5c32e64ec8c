import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('due', {
  title: 'Due',
  loading: 'Looking for dates…',
  failed: 'The dates could not be read',
  notRefreshed: 'This list may be out of date. { $reason }',
  noReminders: 'No reminders yet',
  noRemindersReader: 'Dates that your team wants to be reminded of appear here.',
  noRemindersHint: 'In a table, open the heading of a date column and switch on its reminder.',
  nothing: 'Nothing is due',
  me: 'No date is waiting for you in the next { $count } days.',
  all: 'No date is waiting for anybody in the next { $count } days.',
  whom: 'Whose dates',
  forMe: 'For me',
  forAll: 'Whole team',
  ahead: 'How far ahead',
  nextDays: 'Next { $count } days',
  overdue: 'Overdue',
  today: 'Today',
  coming: 'Coming',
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
  doneLabel: 'Done: { $title }, { $column }, { $date }',
  undo: 'Undo',
  undoLabel: 'Undo: { $title }, { $column }, { $date }',
  markedDone: 'Marked { $title } as done',
  isDone: 'done',
  isDoneUntil: 'done, next on { $date }',
  changedMeanwhile: 'Somebody has already dealt with this date, or changed it.',
  cannotUndo: 'The date has changed again since, so nothing was undone.',
  notSaved: 'The change was not saved. { $reason }',
  partial: 'This device has only a part of “{ $folder }”, so dates may be missing.',
  partialLink: 'Keep the folder on every device',
  shownOf: 'These are the earliest { $shown } of { $total } dates.',
  showMore: 'Show more',
  open: 'Open',
});
