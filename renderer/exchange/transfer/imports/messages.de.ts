import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  importing: {
    title: 'Importieren',
    chooseHint:
      'Wählen Sie Dateien oder einen Ordner, oder legen Sie sie hier ab. Sie sehen eine Vorschau, bevor etwas geschrieben wird.',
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
      [notion] Die ZIP-Datei von „Markdown & CSV“
      [evernote] .enex-Dateien
      [joplin] Eine .jex-Datei
      [keep] Die ZIP-Datei von Google Takeout
      [word] .docx-Dokumente
      [sheets] CSV, Excel oder ODS
      [backup] Ein Export oder eine Sicherung
     *[markdown] Jeder Ordner mit Notizen und Dateien, auch als ZIP
    }`,
    howToExport: 'Anleitung',
    chooseFiles: 'Dateien wählen…',
    chooseFolder: 'Ordner wählen…',
    chooseAgain: 'Anderes wählen…',
    cancel: 'Abbrechen',
    close: 'Schließen',

    askTitle: 'Importieren oder als Datei behalten?',
    askWord:
      'Beim Import wird ein Word-Dokument zu einer Notiz mit Text, Tabellen und Bildern. Schriften und Seitenlayout werden nicht übernommen.',
    askArchive: 'Der Import übernimmt die enthaltenen Notizen, Bilder und Dateien. Sie sehen zuerst eine Vorschau.',
    askKeep: 'Eine Datei, die Sie behalten, kommt unverändert in „{ $folder }“.',
    keepFiles: `{ $count ->
      [one] Als Datei behalten
     *[other] Als Dateien behalten
    }`,
    importContent: 'Importieren…',

    lookingThrough: 'Dateien werden geprüft',
    nothingWrittenYet: 'Noch wurde nichts geschrieben.',
    sent: `{ $count ->
      [one] { $size } gelesen, 1 Datei
     *[other] { $size } gelesen, { $count } Dateien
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
    confirm: 'Das importieren?',
    target: 'Ziel',
    ownFolder: 'Eigener Ordner',
    ownFolderDetail: 'Erscheint im Menü',
    openFolder: 'Dieser Ordner',
    newFolder: 'In den neuen Ordner',
    existingFolder: 'In den vorhandenen Ordner',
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
      [one] 1 Eintrag
     *[other] { $count } Einträge
    }`,
    tables: `{ $count ->
      [one] 1 Tabelle
     *[other] { $count } Tabellen
    }`,
    size: 'insgesamt { $size }',
    tableFolders: `{ $count ->
      [one] Die Tabelle ist der Ordner { $names }.
     *[other] Jede Tabelle ist ein Ordner: { $names }.
    }`,
    otherFolders: `{ $count ->
      [one] Elemente kommen zurück in den Ordner, aus dem sie stammen: { $names }.
     *[other] Elemente kommen zurück in die Ordner, aus denen sie stammen: { $names }.
    }`,
    willReplace: `{ $count ->
      [one] 1 Element ersetzt ein gleichnamiges. Die frühere Version bleibt im Verlauf.
     *[other] { $count } Elemente ersetzen gleichnamige. Die früheren Versionen bleiben im Verlauf.
    }`,
    thereAlready: `{ $count ->
      [one] 1 Element ist schon vorhanden und bleibt unverändert.
     *[other] { $count } Elemente sind schon vorhanden und bleiben unverändert.
    }`,
    editedSince: `{ $count ->
      [one] 1 Element wurde hier seitdem bearbeitet und behält seine Änderungen.
     *[other] { $count } Elemente wurden hier seitdem bearbeitet und behalten ihre Änderungen.
    }`,
    bringBack: 'Spätere Änderungen durch diese Dateien ersetzen',
    allThere: 'Alles ist schon vorhanden. Es gibt nichts zu importieren.',
    empty: 'Darin gibt es nichts zu importieren.',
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
    leftOut: 'Nicht übernommen',
    leftOut_truncated: `{ $count ->
      [one] 1 Datei endet zu früh, ihre letzten Notizen fehlen. Exportieren Sie sie erneut.
     *[other] { $count } Dateien enden zu früh, ihre letzten Notizen fehlen. Exportieren Sie sie erneut.
    }`,
    leftOut_damaged: `{ $count ->
      [one] 1 Element ist nicht lesbar: beschädigt, gesperrt oder ohne Zugriffsrecht
     *[other] { $count } Elemente sind nicht lesbar: beschädigt, gesperrt oder ohne Zugriffsrecht
    }`,
    leftOut_encrypted: `{ $count ->
      [one] 1 Element ist mit einem Passwort geschützt
     *[other] { $count } Elemente sind mit einem Passwort geschützt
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
      [one] Für 1 Element hat Ringleaf keine Entsprechung
     *[other] Für { $count } Elemente hat Ringleaf keine Entsprechung
    }`,
    leftOut_placeholder: `{ $count ->
      [one] 1 Datei liegt nur in der Cloud. Laden Sie sie zuerst herunter.
     *[other] { $count } Dateien liegen nur in der Cloud. Laden Sie sie zuerst herunter.
    }`,
    leftOut_format: `{ $count ->
      [one] 1 Datei bleibt unverändert, weil ihr Format nicht gelesen wird
     *[other] { $count } Dateien bleiben unverändert, weil ihr Format nicht gelesen wird
    }`,
    leftOut_text: `{ $count ->
      [one] 1 Notiz hat Teile, die reiner Text bleiben
     *[other] { $count } Notizen haben Teile, die reiner Text bleiben
    }`,
    leftOut_view: `{ $count ->
      [one] 1 Ansicht wird zu einer Liste mit Links auf die Zeilen ihrer Tabelle
     *[other] { $count } Ansichten werden zu Listen mit Links auf die Zeilen ihrer Tabellen
    }`,
    leftOut_link: `{ $count ->
      [one] 1 Verknüpfung verweist nur auf einen anderen Speicherort
     *[other] { $count } Verknüpfungen verweisen nur auf andere Speicherorte
    }`,
    leftOut_deleted: `{ $count ->
      [one] 1 Element lag im Papierkorb der anderen App
     *[other] { $count } Elemente lagen im Papierkorb der anderen App
    }`,
    leftOut_system: `{ $count ->
      [one] 1 Element gehört zum System oder zu App-Einstellungen
     *[other] { $count } Elemente gehören zum System oder zu App-Einstellungen
    }`,
    failures: `{ $count ->
      [one] 1 Element lässt sich nicht importieren
     *[other] { $count } Elemente lassen sich nicht importieren
    }`,
    undoFailures: `{ $count ->
      [one] 1 Element ließ sich nicht zurücksetzen
     *[other] { $count } Elemente ließen sich nicht zurücksetzen
    }`,
    failure: '{ $name }: { $cause }',
    andMore: 'und { $count } weitere',

    notImported: 'Nicht importiert',
    failed: 'Das hat nicht geklappt',
    unreadable:
      '„{ $name }“ lässt sich nicht lesen: gesperrt, oder inzwischen verschoben oder geändert. Wählen Sie die Dateien erneut.',
    interrupted:
      'Ringleaf wurde neu gestartet, oder die Vorschau war zu lange geöffnet. Wählen Sie die Dateien erneut.',

    state: `{ $state ->
      [importing] Import läuft
      [done] Importiert
      [undoing] Import wird rückgängig gemacht
      [undone] Import rückgängig gemacht
      [stopped] Import angehalten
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
      [one] 1 Element wurde in „{ $folder }“ importiert, { $failed } nicht.
     *[other] { $count } Elemente wurden in „{ $folder }“ importiert, { $failed } nicht.
    }`,
    stoppedIn: `{ $count ->
      [one] Der Import in „{ $folder }“ endete nach 1 Element.
     *[other] Der Import in „{ $folder }“ endete nach { $count } Elementen.
    }`,
    undoneIn: 'Der Import in „{ $folder }“ wurde rückgängig gemacht.',
    partlyUndoneIn:
      'Der Import in „{ $folder }“ wurde nur teilweise rückgängig gemacht. Versuchen Sie es für den Rest erneut.',
    replaced: `{ $count ->
      [one] 1 Element hat ein gleichnamiges ersetzt.
     *[other] { $count } Elemente haben gleichnamige ersetzt.
    }`,
    wereThere: `{ $count ->
      [one] 1 Element war schon vorhanden.
     *[other] { $count } Elemente waren schon vorhanden.
    }`,
    kept: `{ $count ->
      [one] 1 Element bleibt, weil es nach dem Import geändert wurde.
     *[other] { $count } Elemente bleiben, weil sie nach dem Import geändert wurden.
    }`,
    stop: 'Anhalten',
    resume: 'Fortsetzen',
    undo: 'Rückgängig',
    open: 'Öffnen',
    show: 'Anzeigen',
  },
} satisfies Translation<typeof t>;
