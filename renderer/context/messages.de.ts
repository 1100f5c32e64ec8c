import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  context: {
    phoneLocked: 'Dieses Handy hat keinen Zugang',
    phoneLockedText:
      'Sein Schlüssel wurde entzogen, sein Code ist verbraucht oder zu alt, oder es war 30 Tage nicht verbunden. Wählen Sie am Computer „Team“, dann „Handy verwenden“, und scannen Sie den neuen Code.',
    newerRelease: `{ $count ->
      [one] 1 von { $total } Geräten hat ein neueres Ringleaf
     *[other] { $count } von { $total } Geräten haben ein neueres Ringleaf
    }`,
    homeScreen: 'Start',
    inboxScreen: 'Eingang',
    notesScreen: 'Notizen & Listen',
    tagsScreen: 'Tags',
    teamScreen: 'Team',
    trashScreen: 'Papierkorb',
    folderScreen: 'Ordnereinstellungen',
    settingsScreen: 'Einstellungen',
    spaceScreen: 'Speicherplatz',
    advancedScreen: 'Erweiterte Einstellungen',
    ringScreen: 'Wo Kopien liegen',

    chooseDiskFolder: 'Auswählen…',
    diskFolderHint: 'Der vollständige Pfad eines Ordners auf diesem Computer.',

    notifications: 'Mitteilungen',
    closeNotification: 'Mitteilung schließen',

    reloadsWhenBack: 'Der Inhalt erscheint von selbst, sobald die Verbindung wieder steht.',
    tryAgain: 'Erneut versuchen',

    movedOne: '{ $title } liegt jetzt in { $folder }.',
    movedMany: '{ $count } Elemente liegen jetzt in { $folder }.',
    deletedOne: '{ $title } gelöscht',
    deletedMany: `{ $count ->
      [one] 1 Element gelöscht
     *[other] { $count } Elemente gelöscht
    }`,
    renamed: '{ $from } heißt jetzt { $to }.',
    moveUnsaved: 'Die Eingaben in { $title } sind noch nicht gespeichert, daher bleibt der Titel vorerst.',
    folderExists: 'Es gibt schon einen Ordner mit diesem Namen. Wählen Sie einen anderen.',
    partlyMoved: '{ $done } verschoben, { $stayed } nicht.',
    partlyDeleted: '{ $done } gelöscht, { $stayed } nicht.',
    partlyUndone: '{ $done } wiederhergestellt, { $stayed } nicht.',
    linksUpdated: `{ $count ->
      [one] Die Links in einer Notiz wurden angepasst.
     *[other] Die Links in { $count } Notizen wurden angepasst.
    }`,
    linksMaybeStale: 'Einige Links haben vielleicht noch den alten Namen.',
    renamedByOther: '{ $person } hat { $from } in { $to } umbenannt.',
    movedByOther: '{ $person } hat { $from } verschoben: jetzt { $to } in { $folder }.',
  },
} satisfies Translation<typeof t>;
