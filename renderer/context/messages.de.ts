import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  context: {
    notesScreen: 'Notizen & Listen',
    tagsScreen: 'Tags',
    conflictsScreen: 'Konflikte',
    activityScreen: 'Änderungen',
    teamScreen: 'Team',
    trashScreen: 'Papierkorb',
    folderScreen: 'Wie dieser Ordner aufbewahrt wird',
    settingsScreen: 'Einstellungen',
    advancedScreen: 'Erweiterte Einstellungen',
    ringScreen: 'Wo Kopien liegen',

    notifications: 'Mitteilungen',
    closeNotification: 'Mitteilung schließen',

    reloadsWhenBack: 'Der Inhalt erscheint von selbst, sobald die Verbindung wieder steht.',
    tryAgain: 'Erneut versuchen',

    undo: 'Rückgängig',

    moveBusy: 'Es werden gerade andere Notizen verschoben. Versuchen Sie es gleich noch einmal.',
    recordsMoved: `{ $count ->
      [one] 1 Eintrag liegt jetzt in { $folder }.
     *[other] { $count } Einträge liegen jetzt in { $folder }.
    }`,
    renamed: '{ $from } heißt jetzt { $to }.',
    moveUnsaved: 'Die Eingaben in { $title } sind noch nicht gespeichert, daher bleibt der Titel vorerst.',
    moveIntoItself: 'Ein Ordner lässt sich nicht in sich selbst verschieben.',
    movePartial:
      'Ein Teil dieses Ordners liegt auf Geräten, die nicht erreichbar sind. Verschieben Sie ihn, wenn sie wieder da sind.',
    folderEmpty: 'Dieser Ordner ist leer.',
    folderExists: 'Es gibt schon einen Ordner mit diesem Namen. Wählen Sie einen anderen.',
    partlyMoved: '{ $moved } verschoben, { $stayed } nicht.',
    undoFailed: 'Rückgängig machen fehlgeschlagen',
    partlyUndone: '{ $undone } zurückverschoben, { $stayed } nicht',
    linksUpdated: `{ $count ->
      [one] Die Links in einer Notiz wurden angepasst.
     *[other] Die Links in { $count } Notizen wurden angepasst.
    }`,
    linksMaybeStale: 'Einige Links haben vielleicht noch den alten Namen.',
    renamedByOther: '{ $person } hat { $from } in { $to } umbenannt.',
    movedByOther: '{ $person } hat { $from } verschoben: jetzt { $to } in { $folder }.',

    moveSourceGone: 'Das gibt es nicht mehr: Jemand hat es gelöscht oder umbenannt.',
    titleTaken: 'Dieser Titel ist vergeben. Wählen Sie einen anderen.',
    mergeBeforeMove:
      'Es gibt einen offenen Konflikt, und { $folder } behält nur die spätere von zwei Änderungen. Führen Sie die Versionen zuerst zusammen.',
    oldTitleRemains: 'Es gibt jetzt beide Titel, weil sich der alte nicht löschen ließ. Versuchen Sie es erneut.',
  },
} satisfies Translation<typeof t>;
