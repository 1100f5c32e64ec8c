import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  switcher: {
    teams: 'Teams',
    switchTeam: 'Team wechseln oder hinzufügen',
    switchTo: 'Zu „{ $team }“ wechseln',
    noTeam: 'Noch kein Team',
    shown: 'angezeigt',
    toMerge: '{ $count } zusammenzuführen',
    toMergeElsewhere: '{ $count } in anderen Teams zusammenzuführen',
    oneIsDown: 'Ein anderes Team ist nicht geöffnet und gleicht sich nicht ab',
    starting: 'Startet…',
    locked: 'Wartet auf die Passphrase',
    failed: 'Konnte nicht starten',
    left: 'Dieses Gerät gehört nicht mehr dazu',
    addTeam: 'Weiteres Team gründen oder beitreten…',
    addOnlyMe: '„Nur ich“ für private Notizen hinzufügen',
    onlyMe: 'Nur ich',
    waitForUploads: 'Es werden noch Dateien hinzugefügt. Wechseln Sie danach.',
    open: 'Öffnen',
    inTeam: '{ $team }: { $text }',

    remove: 'Aus dieser Liste nehmen…',
    removeTitle: '„{ $team }“ aus der Liste nehmen?',
    removeText: 'Nichts wird gelöscht. Die Daten bleiben in diesem Ordner:',
    removeEmptyText: 'Es war nie in einem Team. Falls sein Ordner Notizen enthält, bleibt er erhalten:',
    confirmRemove: 'Aus der Liste nehmen',
    cancel: 'Abbrechen',
    close: 'Schließen',

    othersWork: 'Ihre anderen Teams arbeiten weiter.',
    lockedText: 'Der Schlüssel dieses Teams ist verschlüsselt.',
    failedText: 'Dieses Team konnte nicht starten.',
    passphrase: 'Passphrase',
    unlockHeading: 'Dieses Gerät entsperren',
    useWords: 'Entsperrwörter verwenden …',
    wordsTitle: 'Entsperrwörter dieses Computers',
    wordsText:
      'Nehmen Sie das Blatt, das diesen Computer und dieses Team nennt. Die Notfallwörter des Teams gelten hier nicht.',
    twelveWords: 'Die zwölf Entsperrwörter, der Reihe nach',
    newPassphrase: 'Neue Passphrase mit mindestens 8 Zeichen',
    repeatPassphrase: 'Noch einmal',
    passphrasesDiffer: 'Die Eingaben stimmen nicht überein.',
    noWords: 'Wenn Sie weder Passphrase noch Wörter haben',
    noWordsText:
      'Dann kann niemand die Daten dieses Teams auf diesem Computer lesen. { $firstStep } Mit einer neuen Einladung erhalten Sie alles, was die anderen Computer des Teams haben. Entfernen Sie danach unter „Team“ den alten Eintrag dieses Computers.',
    renameFirst: 'Beenden Sie Ringleaf und benennen Sie den Datenordner um.',
    unlistFirst: 'Klicken Sie auf den Namen des Teams und nehmen Sie es von der Liste.',
    unlock: 'Entsperren',
    tryAgain: 'Erneut versuchen',
    dataFolder: 'Die Daten liegen in { $path }.',

    copyTitle: '„{ $name }“ in ein anderes Team',
    copyManyTitle: '{ $count } Einträge in ein anderes Team',
    toTeam: 'In das Team',
    toFolder: 'In dessen Ordner',
    how: 'Kopieren oder verschieben',
    copy: 'Kopieren',
    copyDetail: 'Beide Teams haben es. Kommentare und spätere Änderungen bleiben in dem Team, in dem sie entstehen.',
    move: 'Verschieben',
    moveDetail: 'Es wird hier gelöscht, sobald das andere Team es hat. Die Kommentare ziehen mit um.',
    historyStays:
      'Der Verlauf bleibt zurück. In „{ $team }“ lässt es sich im Papierkorb und in früheren Versionen weiter lesen, bis der Papierkorb geleert wird.',
    next: 'Weiter',
    back: 'Zurück',
    stop: 'Anhalten',
    undo: 'Rückgängig',
    reading: 'Es wird geprüft, was mitkommt…',
    copying: 'Wird nach „{ $team }“ kopiert…',
    removing: 'Hier wird gelöscht, was „{ $team }“ hat…',
    undoing: 'Wird rückgängig gemacht…',
    goesOn: 'Das geht weiter, wenn Sie das Fenster schließen.',
    notes: `{ $count ->
      [one] 1 Notiz
     *[other] { $count } Notizen
    }`,
    records: `{ $count ->
      [one] 1 Eintrag
     *[other] { $count } Einträge
    }`,
    pictures: `{ $count ->
      [one] 1 Bild
     *[other] { $count } Bilder
    }`,
    files: `{ $count ->
      [one] 1 Datei
     *[other] { $count } Dateien
    }`,
    willGo: 'Für „{ $folder }“ in „{ $team }“, insgesamt { $size }:',
    alreadyThere: `{ $count ->
      [one] Eines ist schon dort, mit demselben Inhalt.
     *[other] { $count } sind schon dort, mit demselben Inhalt.
    }`,
    staying: `{ $count ->
      [one] Eines braucht Ihren Blick:
     *[other] { $count } brauchen Ihren Blick:
    }`,
    andMore: 'und { $count } weitere',
    maybeStale: 'Einige Geräte sind offline. Was nur sie haben, bleibt in diesem Team.',
    sharedFiles: `{ $count ->
      [one] Eine Datei bleibt auch hier, weil andere Notizen sie verwenden könnten.
     *[other] { $count } Dateien bleiben auch hier, weil andere Notizen sie verwenden könnten.
    }`,
    copied: 'Nach „{ $team }“ kopiert: { $count }.',
    moved: 'Nach „{ $team }“ verschoben: { $count }.',
    stopped: 'Angehalten. Bisher nach „{ $team }“ kopiert: { $count }.',
    undone: 'Rückgängig gemacht.',
    partlyUndone: 'Nicht alles ließ sich rückgängig machen.',
    partlyFailed: 'Nicht alles hat geklappt.',
    nothingCopied: 'Nichts ließ sich nach „{ $team }“ kopieren.',
    keptThere: `{ $count ->
      [one] Eines bleibt in „{ $team }“, weil es dort geändert wurde oder hier fehlt.
     *[other] { $count } bleiben in „{ $team }“, weil sie dort geändert wurden oder hier fehlen.
    }`,
    plainTarget:
      '„{ $team }“ ist auf diesem Computer nicht verschlüsselt. Was Sie dorthin kopieren oder verschieben, wird unverschlüsselt gespeichert.',
  },
} satisfies Translation<typeof t>;
