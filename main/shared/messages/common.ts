import { translator } from '../i18n/translator.ts';

export const t = translator('memberCommon', {
  twoSentences: '{ $first } { $second }',
  listEnd: '{ $names } and { $last }',
  listMore: '{ $names } and { $count } more',
  seconds: '{ $count } s',
  minutes: '{ $count } min',
  hours: '{ $count } h',
  days: '{ $count } days',
});
