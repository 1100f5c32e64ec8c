import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  due: {
    title: 'Fällig',
    loading: 'Termine werden gesucht …',
    failed: 'Die Termine konnten nicht gelesen werden',
    notRefreshed: 'Diese Liste ist vielleicht veraltet. { $reason }',
    noReminders: 'Noch keine Erinnerungen',
    noRemindersReader: 'Termine, an die Ihr Team erinnert werden möchte, erscheinen hier.',
    noRemindersHint: 'Öffnen Sie in einer Tabelle den Kopf einer Datumsspalte und schalten Sie deren Erinnerung ein.',
    nothing: 'Nichts ist fällig',
    me: 'In den nächsten { $count } Tagen steht für Sie kein Termin an.',
    all: 'In den nächsten { $count } Tagen steht für niemanden ein Termin an.',
    whom: 'Wessen Termine',
    forMe: 'Für mich',
    forAll: 'Ganzes Team',
    ahead: 'Wie weit voraus',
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
    cannotUndo: 'Das Datum wurde seither wieder geändert. Nichts wurde rückgängig gemacht.',
    notSaved: 'Die Änderung wurde nicht gespeichert. { $reason }',
    partial: 'Dieses Gerät hat nur einen Teil von „{ $folder }“, daher können Termine fehlen.',
    partialLink: 'Den Ordner auf jedem Gerät speichern',
    shownOf: 'Dies sind die frühesten { $shown } von { $total } Terminen.',
    showMore: 'Mehr anzeigen',
    open: 'Öffnen',
  },
} satisfies Translation<typeof t>;
