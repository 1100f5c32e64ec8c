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
      [one] 1 neuer Kommentar
     *[other] { $count } neue Kommentare
    }`,
    commentLine: '{ $by } zu { $title }: { $text }',
    noticeCount: `{ $count ->
      [one] 1 neues Element im Posteingang
     *[other] { $count } neue Elemente im Posteingang
    }`,
    assignedLine: '{ $by } hat Ihnen { $title } zugewiesen',
    overruledLine: '{ $by } hat { $title } ohne eine Änderung aus Ihrer Version zusammengeführt',
    choiceLine: '{ $title }: { $choice }',
    foldedLine: '{ $line } (und { $count } weitere)',
    chose: '{ $by } hat { $chosen } statt Ihrer Eingabe { $yours } gewählt',
    choseFor: '{ $by } hat für { $column } { $chosen } statt Ihrer Eingabe { $yours } gewählt',
    quotedValue: '„{ $text }“',
    emptyValue: '„Leer“',
    checkedValue: '„Abgehakt“',
    uncheckedValue: '„Nicht abgehakt“',
    commentsWithoutNames: 'Öffnen Sie Ringleaf, um mehr zu lesen.',
    line: '{ $title }: { $column }, { $when }',
    count: `{ $count ->
      [one] 1 Erinnerung
     *[other] { $count } Erinnerungen
    }`,
    more: 'und { $count } weitere',
    withoutNames: 'Öffnen Sie Ringleaf, um zu sehen, was fällig ist.',
  },
} satisfies Translation<typeof t>;
