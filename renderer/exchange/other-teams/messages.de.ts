import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  switcher: {
    teams: 'Teams',
    switchTeam: 'Team wechseln oder hinzufügen',
    switchTo: 'Zu „{ $team }“ wechseln',
    noTeam: 'Noch kein Team',
    shown: 'aktuelles Team',
    toMerge: `{ $count ->
      [one] 1 Konflikt
     *[other] { $count } Konflikte
    }`,
    toMergeElsewhere: `{ $count ->
      [one] 1 Konflikt in einem anderen Team
     *[other] { $count } Konflikte in anderen Teams
    }`,
    oneIsDown: 'Ein anderes Team wird nicht synchronisiert',
    starting: 'Wird gestartet…',
    locked: 'Gesperrt',
    failed: 'Start fehlgeschlagen',
    left: 'Dieses Gerät gehört nicht mehr zum Team',
    addTeam: 'Team erstellen oder beitreten…',
    addOnlyMe: '„Nur ich“ für private Notizen hinzufügen',
    onlyMe: 'Nur ich',
    waitForUploads: 'Schließen Sie Ihre Uploads ab oder brechen Sie sie ab, bevor Sie das Team wechseln.',
    open: 'Öffnen',
    inTeam: '{ $team }: { $text }',

    remove: 'Aus Liste entfernen…',
    removeTitle: '„{ $team }“ aus der Liste entfernen?',
    removeText: 'Es wird nichts gelöscht. Die Daten des Teams bleiben in diesem Ordner:',
    removeEmptyText: 'Dieses Team wurde nie eingerichtet. Falls sein Ordner Notizen enthält, bleibt er erhalten:',
    confirmRemove: 'Entfernen',
    cancel: 'Abbrechen',
    close: 'Schließen',

    othersWork: 'Ihre anderen Teams sind nicht betroffen.',
    lockedText: 'Dieses Team ist gesperrt. Geben Sie zum Entsperren die Passphrase ein.',
    failedText: 'Dieses Team konnte nicht gestartet werden.',
    passphrase: 'Passphrase',
    unlockHeading: 'Dieses Gerät entsperren',
    useWords: 'Entsperrwörter verwenden…',
    wordsTitle: 'Entsperrwörter eingeben',
    wordsText:
      'Verwenden Sie das Blatt mit den Entsperrwörtern für diesen Computer und dieses Team. Der Wiederherstellungsschlüssel des Teams kann diesen Computer nicht entsperren.',
    twelveWords: 'Entsperrwörter (12 Wörter, der Reihe nach)',
    newPassphrase: 'Neue Passphrase (mindestens 8 Zeichen)',
    repeatPassphrase: 'Passphrase bestätigen',
    passphrasesDiffer: 'Die Passphrasen stimmen nicht überein.',
    noWords: 'Passphrase und Entsperrwörter verloren?',
    noWordsText:
      'Ohne sie lassen sich die Teamdaten auf diesem Computer nicht wiederherstellen. { $firstStep } Treten Sie dann mit einer neuen Einladung bei, um alles von den anderen Computern des Teams zu synchronisieren. Entfernen Sie zuletzt unter „Team“ den alten Eintrag dieses Computers.',
    renameFirst: 'Beenden Sie Ringleaf und benennen Sie den Datenordner um.',
    unlistFirst: 'Klicken Sie auf den Teamnamen und wählen Sie „Aus Liste entfernen“.',
    unlock: 'Entsperren',
    tryAgain: 'Erneut versuchen',
    dataFolder: 'Datenordner: { $path }',

    copyTitle: '„{ $name }“ in ein anderes Team kopieren oder verschieben',
    copyManyTitle: '{ $count } Elemente in ein anderes Team kopieren oder verschieben',
    toTeam: 'Zielteam',
    toFolder: 'Zielordner',
    how: 'Kopieren oder verschieben',
    copy: 'Kopieren',
    copyDetail: 'Jedes Team hat eine eigene Kopie. Kommentare und spätere Änderungen werden nicht geteilt.',
    move: 'Verschieben',
    moveDetail: 'Das Original wird gelöscht, sobald das andere Team eine Kopie hat. Kommentare werden mit verschoben.',
    eraseQuestion: 'Was soll mit dem Original in „{ $team }“ geschehen?',
    erase: 'Endgültig löschen',
    eraseDetail:
      'Dort kann es niemand mehr lesen. Sein Versionsverlauf fehlt dann in beiden Teams, ebenso Kommentare, die dieses Gerät noch nicht hat. Sicherungen bleiben unverändert.',
    keep: 'Im Papierkorb behalten',
    keepDetail: 'Dort können alle das Original und seinen Versionsverlauf lesen, bis der Papierkorb geleert wird.',
    eraseMissing: 'Wählen Sie, was mit dem Original geschehen soll.',
    willErase:
      'Die Originale werden in „{ $team }“ endgültig gelöscht. Ihr Versionsverlauf fehlt dann in beiden Teams.',
    erased: 'Die Originale und ihr Versionsverlauf wurden in „{ $team }“ endgültig gelöscht.',
    partlyErased:
      'Einige Originale wurden nicht endgültig gelöscht. In „{ $team }“ sind sie noch im Papierkorb sichtbar.',
    historyStays:
      'Der Versionsverlauf wird nicht verschoben. In „{ $team }“ bleibt der Inhalt im Papierkorb und im Versionsverlauf sichtbar, bis der Papierkorb geleert wird.',
    next: 'Weiter',
    back: 'Zurück',
    stop: 'Stoppen',
    undo: 'Rückgängig',
    reading: 'Wird vorbereitet…',
    copying: 'Wird nach „{ $team }“ kopiert…',
    removing: 'Nach „{ $team }“ kopiert. Originale werden gelöscht…',
    undoing: 'Wird rückgängig gemacht…',
    goesOn: 'Sie können diesen Dialog schließen. Der Vorgang läuft im Hintergrund weiter.',
    notes: `{ $count ->
      [one] 1 Notiz
     *[other] { $count } Notizen
    }`,
    records: `{ $count ->
      [one] 1 Zeile
     *[other] { $count } Zeilen
    }`,
    pictures: `{ $count ->
      [one] 1 Bild
     *[other] { $count } Bilder
    }`,
    files: `{ $count ->
      [one] 1 Datei
     *[other] { $count } Dateien
    }`,
    willGo: 'Diese Elemente ({ $size }) werden zu „{ $folder }“ in „{ $team }“ hinzugefügt:',
    alreadyThere: `{ $count ->
      [one] 1 Element ist bereits mit demselben Inhalt vorhanden.
     *[other] { $count } Elemente sind bereits mit demselben Inhalt vorhanden.
    }`,
    staying: `{ $count ->
      [one] Bei 1 Element gibt es ein Problem:
     *[other] Bei { $count } Elementen gibt es Probleme:
    }`,
    andMore: 'und { $count } weitere',
    maybeStale: 'Einige Geräte sind offline. Inhalte, die nur dort gespeichert sind, bleiben in diesem Team.',
    sharedFiles: `{ $count ->
      [one] 1 Datei bleibt auch in diesem Team, weil andere Notizen sie verwenden könnten.
     *[other] { $count } Dateien bleiben auch in diesem Team, weil andere Notizen sie verwenden könnten.
    }`,
    copied: `{ $count ->
      [one] 1 Element nach „{ $team }“ kopiert.
     *[other] { $count } Elemente nach „{ $team }“ kopiert.
    }`,
    moved: `{ $count ->
      [one] 1 Element nach „{ $team }“ verschoben.
     *[other] { $count } Elemente nach „{ $team }“ verschoben.
    }`,
    stopped: `{ $count ->
      [one] Gestoppt. 1 Element wurde nach „{ $team }“ kopiert.
     *[other] Gestoppt. { $count } Elemente wurden nach „{ $team }“ kopiert.
    }`,
    undone: 'Änderungen rückgängig gemacht.',
    partlyUndone: 'Nicht alle Änderungen konnten rückgängig gemacht werden.',
    partlyFailed: 'Mit Fehlern abgeschlossen.',
    nothingCopied: 'Es konnten keine Elemente nach „{ $team }“ kopiert werden.',
    keptThere: `{ $count ->
      [one] 1 Element bleibt in „{ $team }“, weil es dort bearbeitet wurde oder in diesem Team fehlt.
     *[other] { $count } Elemente bleiben in „{ $team }“, weil sie dort bearbeitet wurden oder in diesem Team fehlen.
    }`,
    plainTarget:
      '„{ $team }“ ist auf diesem Computer nicht verschlüsselt. Was Sie dorthin kopieren oder verschieben, wird unverschlüsselt gespeichert.',
  },
} satisfies Translation<typeof t>;
