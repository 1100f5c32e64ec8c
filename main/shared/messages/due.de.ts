import type { Translation } from '../i18n/translator.ts';
import type { t } from './due.ts';

export default {
  dueText: {
    overdue: `{ $count ->
      [one] seit gestern fällig
     *[other] seit { $count } Tagen fällig
    }`,
    today: 'heute fällig',
    coming: `{ $count ->
      [one] morgen fällig
     *[other] in { $count } Tagen fällig
    }`,
    withTime: '{ $day } (um { $time })',
    commentCount: `{ $count ->
      [one] Ein neuer Kommentar
     *[other] { $count } neue Kommentare
    }`,
    commentLine: '{ $by } zu { $title }: { $text }',
    noticeCount: `{ $count ->
      [one] Neu in Ihrem Eingang
     *[other] { $count } neue Einträge in Ihrem Eingang
    }`,
    assignedLine: '{ $by } hat Ihnen { $title } zugewiesen',
    overruledLine: '{ $by } hat { $title } ohne eine Ihrer Änderungen zusammengeführt',
    commentsWithoutNames: 'Öffnen Sie Ringleaf, um mehr zu lesen.',
    line: '{ $title }: { $column }, { $when }',
    count: `{ $count ->
      [one] Ein Termin steht an
     *[other] { $count } Termine stehen an
    }`,
    more: 'und { $count } weitere',
    withoutNames: 'Öffnen Sie Ringleaf, um zu sehen, was fällig ist.',
  },
} satisfies Translation<typeof t>;
