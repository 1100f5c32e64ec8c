import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  importing: {
    title: 'Importieren',
    chooseHint:
      'Wählen Sie Dateien oder einen Ordner, oder legen Sie sie hier ab. Vor dem Import sehen Sie eine Vorschau.',
    sourceName: `{ $source ->
      [notion] Notion
      [evernote] Evernote
      [joplin] Joplin
      [keep] Google Keep
      [word] Word
      [sheets] Tabellendateien
      [backup] Ringleaf
     *[markdown] Obsidian, Logseq
    }`,
    sourceFile: `{ $source ->
      [notion] Export „Markdown & CSV“ (ZIP)
      [evernote] .enex-Dateien
      [joplin] .jex-Datei
      [keep] Export aus Google Takeout (ZIP)
      [word] .docx-Dokumente
      [sheets] CSV, Excel oder ODS
      [backup] Export oder Sicherung
     *[markdown] Jeder Ordner mit Notizen und Dateien, auch als ZIP
    }`,
    howToExport: 'Anleitung',
    chooseFiles: 'Dateien wählen…',
    chooseFolder: 'Ordner wählen…',
    chooseAgain: 'Andere Dateien…',
    cancel: 'Abbrechen',
    close: 'Schließen',

    askTitle: 'Importieren oder als Datei behalten?',
    askWord:
      'Beim Import wird ein Word-Dokument zu einer Notiz mit Text, Tabellen und Bildern. Schriften und Seitenlayout werden nicht übernommen.',
    askArchive: 'Der Import übernimmt die enthaltenen Notizen, Bilder und Dateien. Sie sehen zuerst eine Vorschau.',
    askKeep: 'Dateien, die Sie behalten, werden unverändert zu „{ $folder }“ hinzugefügt.',
    keepFiles: `{ $count ->
      [one] Als Datei behalten
     *[other] Als Dateien behalten
    }`,
    importContent: 'Importieren…',

    lookingThrough: 'Dateien werden geprüft',
    nothingWrittenYet: 'Es wurde noch nichts importiert.',
    sent: `{ $count ->
      [one] 1 Datei gelesen ({ $size })
     *[other] { $count } Dateien gelesen ({ $size })
    }`,
    read: `{ $count ->
      [one] 1 Element geprüft
     *[other] { $count } Elemente geprüft
    }`,
    nameAndMore: '{ $name } und { $count } weitere',
    app: `{ $app ->
      [notion] Aus Notion
      [evernote] Aus Evernote
      [joplin] Aus Joplin
      [keep] Aus Google Keep
      [word] Aus Word
      [ringleaf] Aus Ringleaf
     *[files] Notizen und Dateien
    }`,
    confirm: 'Importvorschau',
    target: 'Ziel',
    ownFolder: 'Eigener Ordner',
    ownFolderDetail: 'Erscheint in der Seitenleiste',
    openFolder: 'Aktueller Ordner',
    newFolder: 'In neuen Ordner importieren',
    existingFolder: 'In vorhandenen Ordner importieren',
    notes: `{ $count ->
      [one] 1 Notiz
     *[other] { $count } Notizen
    }`,
    pictures: `{ $count ->
      [one] 1 Bild
     *[other] { $count } Bilder
    }`,
    files: `{ $count ->
      [one] 1 Datei
     *[other] { $count } Dateien
    }`,
    records: `{ $count ->
      [one] 1 Zeile
     *[other] { $count } Zeilen
    }`,
    tables: `{ $count ->
      [one] 1 Tabelle
     *[other] { $count } Tabellen
    }`,
    size: 'insgesamt { $size }',
    tableFolders: `{ $count ->
      [one] Tabelle: { $names }
     *[other] Tabellen: { $names }
    }`,
    otherFolders: `{ $count ->
      [one] Elemente werden in ihren ursprünglichen Ordner importiert: { $names }
     *[other] Elemente werden in ihre ursprünglichen Ordner importiert: { $names }
    }`,
    willReplace: `{ $count ->
      [one] 1 gleichnamiges Element wird ersetzt. Die aktuelle Version bleibt im Versionsverlauf.
     *[other] { $count } gleichnamige Elemente werden ersetzt. Die aktuellen Versionen bleiben im Versionsverlauf.
    }`,
    thereAlready: `{ $count ->
      [one] 1 Element ist schon vorhanden und bleibt unverändert.
     *[other] { $count } Elemente sind schon vorhanden und bleiben unverändert.
    }`,
    editedSince: `{ $count ->
      [one] 1 Element wurde seitdem in Ringleaf bearbeitet. Diese Änderungen bleiben erhalten.
     *[other] { $count } Elemente wurden seitdem in Ringleaf bearbeitet. Diese Änderungen bleiben erhalten.
    }`,
    restoreSuperseded: 'Neuere Änderungen mit diesen Dateien überschreiben',
    differs: 'Das Team hat eine andere Version.',
    overwrite: 'Versionen des Teams durch diese Dateien ersetzen',
    allThere: 'Es gibt nichts zu importieren. Alle Elemente sind bereits vorhanden.',
    empty: 'Es gibt nichts zu importieren.',
    import: 'Importieren',

    nameLanguage: 'Sprache der Dateinamen',
    nameExamples: 'Wählen Sie eine andere Sprache, wenn diese Namen falsch aussehen: { $names }',
    codePage: `{ $page ->
      [cp850] Westeuropäisch
      [cp437] Englisch (USA)
      [cp852] Mitteleuropäisch
      [cp866] Kyrillisch
      [cp932] Japanisch
      [cp936] Chinesisch (vereinfacht)
      [cp949] Koreanisch
     *[cp950] Chinesisch (traditionell)
    }`,
    leftOut: 'Übersprungen oder nicht umgewandelt',
    leftOut_truncated: `{ $count ->
      [one] 1 Datei ist unvollständig, ihre letzten Notizen fehlen. Exportieren Sie sie erneut.
     *[other] { $count } Dateien sind unvollständig, ihre letzten Notizen fehlen. Exportieren Sie sie erneut.
    }`,
    leftOut_damaged: `{ $count ->
      [one] 1 Element ist beschädigt, gesperrt oder nicht zugänglich
     *[other] { $count } Elemente sind beschädigt, gesperrt oder nicht zugänglich
    }`,
    leftOut_encrypted: `{ $count ->
      [one] 1 Element ist passwortgeschützt
     *[other] { $count } Elemente sind passwortgeschützt
    }`,
    leftOut_missing: `{ $count ->
      [one] 1 Bild, Anhang oder verlinkte Notiz fehlt im Export
     *[other] { $count } Bilder, Anhänge oder verlinkte Notizen fehlen im Export
    }`,
    leftOut_size: `{ $count ->
      [one] 1 Datei ist zu groß
     *[other] { $count } Dateien sind zu groß
    }`,
    leftOut_name: `{ $count ->
      [one] 1 Element hat einen zu langen oder unzulässigen Namen
     *[other] { $count } Elemente haben zu lange oder unzulässige Namen
    }`,
    leftOut_unsupported: `{ $count ->
      [one] 1 Element wird nicht unterstützt
     *[other] { $count } Elemente werden nicht unterstützt
    }`,
    leftOut_placeholder: `{ $count ->
      [one] 1 Datei liegt nur in der Cloud. Laden Sie sie zuerst herunter.
     *[other] { $count } Dateien liegen nur in der Cloud. Laden Sie sie zuerst herunter.
    }`,
    leftOut_encoding: `{ $count ->
      [one] Bei 1 Datei wird die Kodierung vermutet. Falls Zeichen falsch aussehen, speichern Sie die Datei als UTF-8.
     *[other] Bei { $count } Dateien wird die Kodierung vermutet. Falls Zeichen falsch aussehen, speichern Sie die Dateien als UTF-8.
    }`,
    leftOut_format: `{ $count ->
      [one] 1 Datei lässt sich nicht umwandeln und bleibt im Originalformat
     *[other] { $count } Dateien lassen sich nicht umwandeln und bleiben im Originalformat
    }`,
    leftOut_text: `{ $count ->
      [one] 1 Notiz hat Inhalte, die als reiner Text importiert werden
     *[other] { $count } Notizen haben Inhalte, die als reiner Text importiert werden
    }`,
    leftOut_view: `{ $count ->
      [one] 1 Ansicht wird als Liste mit Links zu ihren Zeilen importiert
     *[other] { $count } Ansichten werden als Listen mit Links zu ihren Zeilen importiert
    }`,
    leftOut_ignored: `{ $count ->
      [one] 1 Element ist durch .gitignore oder .ringleafignore ausgeschlossen
     *[other] { $count } Elemente sind durch .gitignore oder .ringleafignore ausgeschlossen
    }`,
    leftOut_link: `{ $count ->
      [one] 1 Element ist eine Verknüpfung zu einem anderen Speicherort
     *[other] { $count } Elemente sind Verknüpfungen zu anderen Speicherorten
    }`,
    leftOut_deleted: `{ $count ->
      [one] 1 Element lag im Papierkorb der anderen App
     *[other] { $count } Elemente lagen im Papierkorb der anderen App
    }`,
    leftOut_system: `{ $count ->
      [one] 1 Element enthält Systemdaten oder App-Einstellungen
     *[other] { $count } Elemente enthalten Systemdaten oder App-Einstellungen
    }`,
    failures: `{ $count ->
      [one] 1 Element kann nicht importiert werden
     *[other] { $count } Elemente können nicht importiert werden
    }`,
    undoFailures: `{ $count ->
      [one] 1 Element konnte nicht zurückgesetzt werden
     *[other] { $count } Elemente konnten nicht zurückgesetzt werden
    }`,
    failure: '{ $name }: { $cause }',
    andMore: 'und { $count } weitere',

    notImported: 'Import fehlgeschlagen',
    failed: 'Ein Fehler ist aufgetreten',
    unreadable:
      '„{ $name }“ konnte nicht gelesen werden. Die Datei ist gesperrt oder wurde verschoben oder geändert. Wählen Sie die Dateien erneut aus.',
    interrupted: 'Ringleaf wurde neu gestartet, oder die Vorschau ist abgelaufen. Wählen Sie die Dateien erneut aus.',

    state: `{ $state ->
      [importing] Import läuft
      [done] Import abgeschlossen
      [undoing] Import wird rückgängig gemacht
      [undone] Import rückgängig gemacht
      [stopped] Import gestoppt
     *[failed] Import fehlgeschlagen
    }`,
    partlyImported: 'Teilweise importiert',
    partlyUndone: 'Teilweise rückgängig gemacht',
    importingInto: 'Import in „{ $folder }“: { $done } von { $total }',
    undoingIn: 'Import in „{ $folder }“ wird rückgängig gemacht: { $done } von { $total }',
    goesOn: 'Sie können diesen Dialog schließen und weiterarbeiten. Der Vorgang läuft im Hintergrund weiter.',
    importedInto: `{ $count ->
      [one] 1 Element wurde in „{ $folder }“ importiert.
     *[other] { $count } Elemente wurden in „{ $folder }“ importiert.
    }`,
    partlyImportedInto: `{ $count ->
      [one] 1 Element wurde in „{ $folder }“ importiert, { $failed } fehlgeschlagen.
     *[other] { $count } Elemente wurden in „{ $folder }“ importiert, { $failed } fehlgeschlagen.
    }`,
    stoppedIn: `{ $count ->
      [one] Der Import in „{ $folder }“ wurde nach 1 Element gestoppt.
     *[other] Der Import in „{ $folder }“ wurde nach { $count } Elementen gestoppt.
    }`,
    undoneIn: 'Der Import in „{ $folder }“ wurde rückgängig gemacht.',
    partlyUndoneIn:
      'Der Import in „{ $folder }“ konnte nicht vollständig rückgängig gemacht werden. Versuchen Sie es erneut.',
    replaced: `{ $count ->
      [one] 1 gleichnamiges Element wurde ersetzt.
     *[other] { $count } gleichnamige Elemente wurden ersetzt.
    }`,
    wereThere: `{ $count ->
      [one] 1 Element war schon vorhanden.
     *[other] { $count } Elemente waren schon vorhanden.
    }`,
    kept: `{ $count ->
      [one] 1 Element bleibt erhalten, weil es nach dem Import bearbeitet wurde oder noch verwendet werden könnte.
     *[other] { $count } Elemente bleiben erhalten, weil sie nach dem Import bearbeitet wurden oder noch verwendet werden könnten.
    }`,
    stop: 'Stoppen',
    resume: 'Fortsetzen',
    undo: 'Rückgängig',
    open: 'Öffnen',
    show: 'Anzeigen',
  },
} satisfies Translation<typeof t>;
