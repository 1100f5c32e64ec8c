import { translator } from '../i18n/translator.ts';

export const t = translator('dueText', {
  overdue: `{ $count ->
    [one] due yesterday
   *[other] { $count } days overdue
  }`,
  today: 'due today',
  coming: `{ $count ->
    [one] due tomorrow
   *[other] due in { $count } days
  }`,
  withTime: '{ $day } ({ $time })',
  commentCount: `{ $count ->
    [one] 1 new comment
   *[other] { $count } new comments
  }`,
  commentLine: '{ $by } on { $title }: { $text }',
  noticeCount: `{ $count ->
    [one] 1 new item in your Inbox
   *[other] { $count } new items in your Inbox
  }`,
  assignedLine: '{ $by } assigned { $title } to you',
  overruledLine: '{ $by } merged { $title } without a change from your version',
  choiceLine: '{ $title }: { $choice }',
  foldedLine: '{ $line } (and { $count } more)',
  chose: '{ $by } chose { $chosen } over your { $yours }',
  choseFor: '{ $by } chose { $chosen } over your { $yours } for { $column }',
  quotedValue: '“{ $text }”',
  emptyValue: '“Empty”',
  checkedValue: '“Checked”',
  uncheckedValue: '“Unchecked”',
  commentsWithoutNames: 'Open Ringleaf to read more.',
  line: '{ $title }: { $column }, { $when }',
  count: `{ $count ->
    [one] 1 reminder
   *[other] { $count } reminders
  }`,
  more: 'and { $count } more',
  withoutNames: 'Open Ringleaf to see what’s due.',
});
