import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  due: {
    title: 'Fällig',
    loading: 'Erinnerungen werden geladen…',
    failed: 'Erinnerungen konnten nicht geladen werden',
    notRefreshed: 'Diese Liste ist vielleicht veraltet. { $reason }',
    me: 'In den nächsten { $count } Tagen steht für Sie kein Termin an.',
    all: 'In den nächsten { $count } Tagen steht für Ihr Team kein Termin an.',
    whom: 'Nach Person filtern',
    forMe: 'Für mich',
    forAll: 'Ganzes Team',
    ahead: 'Zeitraum',
    nextDays: 'Nächste { $count } Tage',
    overdue: 'Überfällig',
    today: 'Heute',
    coming: 'Demnächst',
    day: `{ $count ->
      [one] jeden Tag
     *[other] alle { $count } Tage
    }`,
    week: `{ $count ->
      [one] jede Woche
     *[other] alle { $count } Wochen
    }`,
    month: `{ $count ->
      [one] jeden Monat
     *[other] alle { $count } Monate
    }`,
    year: `{ $count ->
      [one] jedes Jahr
     *[other] alle { $count } Jahre
    }`,
    done: 'Erledigt',
    doneLabel: 'Erledigt: { $title }, { $column }, { $date }',
    undo: 'Rückgängig',
    undoLabel: 'Rückgängig: { $title }, { $column }, { $date }',
    markedDone: '{ $title } als erledigt markiert',
    isDone: 'erledigt',
    isDoneUntil: 'erledigt, wieder am { $date }',
    changedMeanwhile: 'Jemand hat diesen Termin schon erledigt oder geändert.',
    cannotUndo: 'Rückgängig machen ist nicht möglich, weil das Datum erneut geändert wurde.',
    notSaved: 'Ihre Änderung konnte nicht gespeichert werden. { $reason }',
    partial: 'Möglicherweise fehlen Erinnerungen aus „{ $folder }“, weil einige Geräte nicht geantwortet haben.',
    partialLink: 'Ordner auf jedem Gerät speichern',
    shownOf: 'Die ersten { $shown } von { $total } Erinnerungen werden angezeigt.',
    showMore: 'Mehr anzeigen',
    open: 'Öffnen',
  },
} satisfies Translation<typeof t>;
