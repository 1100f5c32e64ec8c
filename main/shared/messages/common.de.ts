import type { Translation } from '../i18n/translator.ts';
import type { t } from './common.ts';

export default {
  memberCommon: {
    twoSentences: '{ $first } { $second }',
    listEnd: '{ $names } und { $last }',
    listMore: '{ $names } und { $count } weitere',
    seconds: '{ $count } s',
    minutes: '{ $count } Min.',
    hours: '{ $count } Std.',
    days: '{ $count } Tg.',
  },
} satisfies Translation<typeof t>;
