import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  context: {
    phoneLocked: 'Dieses Handy hat keinen Zugriff',
    phoneLockedText:
      'Der Code ist nicht mehr gültig, der Zugriff wurde widerrufen, oder das Handy war 30 Tage nicht verbunden (ein iPhone eine Woche). Wählen Sie am Computer „Team“, dann „Handy verbinden“, und scannen Sie den neuen Code.',
    newerRelease: `{ $count ->
      [one] 1 von { $total } Geräten hat eine neuere Version von Ringleaf
     *[other] { $count } von { $total } Geräten haben eine neuere Version von Ringleaf
    }`,
    homeScreen: 'Start',
    inboxScreen: 'Posteingang',
    libraryScreen: 'Bibliothek',
    tagsScreen: 'Tags',
    teamScreen: 'Team',
    trashScreen: 'Papierkorb',
    folderScreen: 'Ordnereinstellungen',
    settingsScreen: 'Einstellungen',
    spaceScreen: 'Speicherplatz',
    advancedScreen: 'Erweitert',
    ringScreen: 'Ring',

    chooseDiskFolder: 'Auswählen…',
    diskFolderHint: 'Geben Sie den vollständigen Pfad eines Ordners auf diesem Computer ein.',

    notifications: 'Benachrichtigungen',
    closeNotification: 'Benachrichtigung schließen',

    reloadsWhenBack: 'Diese Ansicht wird automatisch neu geladen.',
    tryAgain: 'Erneut versuchen',

    movedOne: '{ $title } nach { $folder } verschoben',
    movedMany: '{ $count } Elemente nach { $folder } verschoben',
    deletedOne: '{ $title } gelöscht',
    deletedMany: `{ $count ->
      [one] 1 Element gelöscht
     *[other] { $count } Elemente gelöscht
    }`,
    renamed: '{ $from } in { $to } umbenannt',
    moveUnsaved: '{ $title } hat ungespeicherte Änderungen. Versuchen Sie es nach dem Speichern erneut.',
    folderExists: 'Ein Ordner mit diesem Namen ist bereits vorhanden.',
    partlyMoved: '{ $done } verschoben, { $stayed } nicht.',
    partlyDeleted: '{ $done } gelöscht, { $stayed } nicht.',
    partlyUndone: '{ $done } wiederhergestellt, { $stayed } nicht.',
    linksUpdated: `{ $count ->
      [one] Links in 1 Notiz aktualisiert.
     *[other] Links in { $count } Notizen aktualisiert.
    }`,
    linksMaybeStale:
      'Einige Notizen konnten nicht geprüft oder aktualisiert werden und verweisen möglicherweise noch auf den alten Namen.',
    filesKept: `{ $count ->
      [one] 1 Datei wurde in den Ordner einer Notiz verschoben, die sie verwendet.
     *[other] { $count } Dateien wurden in die Ordner der Notizen verschoben, die sie verwenden.
    }`,
    filesMaybeLinked:
      'Einige Notizen konnten nicht geprüft oder aktualisiert werden und verwenden möglicherweise Dateien, die jetzt im Papierkorb sind.',
    linksUnscanned: 'Links in { $names } wurden nicht geprüft, weil die Suche dort deaktiviert ist.',
    attachmentsLeft: 'Anhänge wurden nicht verschoben, weil ungeprüfte Notizen sie möglicherweise verwenden.',
    renamedByOther: '{ $person } hat { $from } in { $to } umbenannt.',
    movedByOther: '{ $person } hat { $from } nach { $folder } / { $to } verschoben.',
  },
} satisfies Translation<typeof t>;
