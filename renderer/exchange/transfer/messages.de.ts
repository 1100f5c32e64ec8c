import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  transfer: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    stop: 'Anhalten',
    stopped: 'Angehalten',
    failed: 'Das hat nicht geklappt',
    andMore: 'und { $count } weitere',

    exportTitle: 'Exportieren',
    exportWhat: 'Was exportiert wird',
    openFolder: 'Der geöffnete Ordner',
    wholeTeam: 'Das ganze Team',
    wholeTeamDetail: 'Alle Ordner',
    exportAs: 'In welcher Form',
    asBackup: 'Eine Sicherung',
    asBackupDetail: 'Eine Datei für Ringleaf selbst',
    asZip: 'Eine ZIP-Datei',
    asZipDetail: 'Gewöhnliche Dateien, verpackt zum Versenden oder Aufheben',
    asFolder: 'Ein Ordner auf diesem Computer',
    asFolderDetail: 'Gewöhnliche Dateien für Obsidian, Excel und andere Programme',
    exportInto: 'Neuen Ordner anlegen in',
    exportNeedsFolder: 'Geben Sie an, wohin der neue Ordner soll.',
    plainHint: 'Kommentare und frühere Versionen sind nicht dabei. Wer die Dateien hat, kann sie lesen.',
    exportShare: 'Bisher { $done } von { $total }, { $size }',
    exportGoesOn: 'Der Export läuft weiter, wenn Sie dies schließen.',
    exportFiles: `{ $count ->
       [one] 1 Datei, { $size }
      *[other] { $count } Dateien, { $size }
    }`,
    exportHasGaps: 'Exportiert, aber vielleicht fehlt etwas',
    exportDetails: 'Einzelheiten',
    exportedTo: 'Exportiert nach { $dir }',
    exportConflicts: `{ $count ->
       [one] 1 Eintrag hat mehrere Versionen.
      *[other] { $count } Einträge haben mehrere Versionen.
    } Die älteren tragen „(conflict)“ im Namen.`,
    exportMissing: `{ $count ->
       [one] 1 Datei fehlt.
      *[other] { $count } Dateien fehlen.
    } „Not exported.txt“ im Export sagt, welche und warum.`,
    exportHint:
      'Eine Datei, die Ringleaf wieder einlesen kann, mit allen Kommentaren, Konflikten und Löschungen. Frühere Versionen enthält sie nicht. Wer die Datei hat, kann sie lesen.',
    export: 'Exportieren',
    exportAgain: 'Erneut exportieren',
    exporting: 'Export läuft',
    exported: 'Exportiert',
    notExported: 'Nicht exportiert',
    notSaved: 'Nicht gespeichert',
    save: 'Speichern…',
    saveAgain: 'Erneut speichern…',
    exportProgress: `{ $count ->
       [one] Bisher 1 Eintrag, { $size }
      *[other] Bisher { $count } Einträge, { $size }
    }`,
    exportDone: `{ $count ->
       [one] 1 Eintrag, { $size } in { $file }
      *[other] { $count } Einträge, { $size } in { $file }
    }`,
    exportChoosePlace: `{ $count ->
       [one] 1 Eintrag, { $size }: Wählen Sie einen Speicherort
      *[other] { $count } Einträge, { $size }: Wählen Sie einen Speicherort
    }`,
    exportNoPlace: `{ $count ->
       [one] Kein Speicherort gewählt: 1 Eintrag ({ $size }) ist bereit zum Speichern.
      *[other] Kein Speicherort gewählt: { $count } Einträge ({ $size }) sind bereit zum Speichern.
    }`,
    exportInDownloads: 'Die Datei liegt in Ihren Downloads oder am gewählten Ort.',
    nothingSaved: 'Es wurde nichts gespeichert.',
    unreachableTitle: 'Zu wenige Geräte sind erreichbar',
    unreachableText:
      'Ein Export muss vollständig sein, und einige Einträge lassen sich gerade nicht ganz lesen. Schalten Sie weitere Geräte ein oder warten Sie auf sie, und exportieren Sie dann erneut.',
    engineStoppedTitle: 'Ringleaf wurde auf diesem Computer beendet',
    engineStoppedText:
      'Der Export war unvollständig und wurde nicht gespeichert. Exportieren Sie erneut, sobald Ringleaf wieder läuft.',
    expiredTitle: 'Der Export wurde abgebrochen',
    expiredText:
      'Ringleaf wurde neu gestartet oder hat eine Minute lang keine Anfrage erhalten. Exportieren Sie erneut.',

    otherFile: 'Andere Datei…',
    checkingFile: 'Datei wird geprüft',
    checkAgain: 'Erneut prüfen',
    importConfirm: 'Diese Datei importieren?',
    nothingWrittenYet: 'Noch wurde nichts geschrieben.',
    nothingToWrite: 'Es gibt darin nichts zu schreiben.',
    bringBack: 'Wiederherstellen, was seitdem geändert oder gelöscht wurde. Der jetzige Stand bleibt im Verlauf.',
    import: 'Importieren',
    importing: 'Import läuft',
    importRead: '{ $sent } von { $size }',
    undoInChanges: 'Sie können das sieben Tage lang im Status unten in der Seitenleiste rückgängig machen.',
    importWritten: '{ $count } geschrieben',
    imported: 'Importiert',
    importRepeatable: 'Dieselbe Datei erneut zu importieren ändert nichts.',
    notImported: 'Nicht importiert',
    partlyImported: 'Nur teilweise importiert',
    linesUntilStopped: '{ $lines } bis zum Anhalten',
    recordsToChange: `{ $count ->
      [one] Ein Eintrag ändert sich
     *[other] { $count } Einträge ändern sich
    }`,
    recordAdded: 'kommt hinzu',
    recordChanged: 'erhält die Änderungen aus der Sicherung',
    recordRenamed: 'wird von { $name } hierher verschoben',
    recordDeleted: 'wird gelöscht, wie in der Sicherung',
    recordEarlier: 'erhält wieder den gesicherten Stand',
    recordBack: 'kehrt zurück',
    failedLines: 'Unbrauchbare Zeilen',
    line: 'Zeile { $line }',
    unreadableTitle: 'Die Datei lässt sich nicht lesen',
    unreadableText: 'Sie wurde inzwischen verschoben, geändert oder gesperrt. Wählen Sie sie erneut.',
    checkingArchive: 'Einträge werden geprüft',
    archiveConfirm: 'Diese Einträge wiederherstellen?',
    archivePreview: 'Noch wurde nichts geschrieben. Was das Team seitdem geändert hat, bleibt erhalten.',
    archiveRestoring: 'Einträge werden wiederhergestellt',
    archiveRestored: 'Wiederhergestellt',

    sheetConfirm: 'Diese Tabellendatei importieren?',
    sheetPreview: 'Noch wurde nichts geschrieben. Jede Zeile wird ein Eintrag mit einem Feld je Spalte.',
    unusable: 'Diese Datei lässt sich nicht verwenden',
    rows: `{ $count ->
       [one] 1 Zeile
      *[other] { $count } Zeilen
    }`,
    targetFolder: 'In den Ordner',
    charset: 'Die Zeichen stimmen mit',
    sheet: 'Blatt',
    headings: 'Überschriften',
    headingRow: 'in Zeile',
    keyColumn: 'Name jedes Eintrags',
    keyFirstCell: 'erste Zelle der Zeile',
    columns: 'Spalten',
    columnKind: 'Art von { $name }',
    moneyIn: '{ $kind } ({ $currency })',
    linkTo: 'Link zu { $folder }',
    formulaColumn: 'Berechnet, daher nicht importiert',
    deletedColumn: 'Gelöscht, daher nicht importiert',
    columnsLeftOut: 'Spalten, die in diesem Ordner gelöscht wurden, werden ausgelassen: { $names }',
    dayFirst: 'Datum: Tag, Monat, Jahr',
    monthFirst: 'Datum: Monat, Tag, Jahr',
    dayOrderUnknown: 'Welche Zahl ist der Tag? Ohne Ihre Angabe bleibt es Text.',
    rowsAbove: `{ $count ->
       [one] Zeile { $rows } steht über den Spaltennamen und wird ausgelassen.
      *[other] Die Zeilen { $rows } stehen über den Spaltennamen und werden ausgelassen.
    }`,
    totalRow: 'Zeile { $row } ist eine Summenzeile und wird kein Eintrag.',
    sheetsLeftOut: 'Es wird jeweils ein Blatt importiert. Ausgelassen: { $names }',
    linksLeftOut: 'Linkadressen werden ausgelassen: { $cells }',
    commentsLeftOut: 'Kommentare werden ausgelassen: { $cells }',
    listAndMore: '{ $list } und weitere',
    rowMessage: 'Zeile { $row }: { $message }',
    moreWarnings: `{ $count ->
       [one] und 1 weitere Warnung
      *[other] und { $count } weitere Warnungen
    }`,
    rowsFailed: `{ $count ->
       [one] 1 Zeile lässt sich nicht importieren:
      *[other] { $count } Zeilen lassen sich nicht importieren:
    }`,
    comparing: 'Vergleich mit den vorhandenen Einträgen',
    noChanges: 'Nichts zu ändern',
    rowsAdded: `{ $count ->
       [one] 1 neue Zeile
      *[other] { $count } neue Zeilen
    }`,
    rowsChanged: `{ $count ->
       [one] 1 Zeile wird geändert
      *[other] { $count } Zeilen werden geändert
    }`,
    rowsUnchanged: '{ $count } unverändert',
    existingRows: 'Was soll mit Zeilen geschehen, deren Name schon in der Tabelle steht?',
    updateRows: 'Vorhandene Zeilen aktualisieren',
    addAsNew: 'Als neue Zeilen hinzufügen',
    asNewHint: 'Jede Zeile der Datei kommt hinzu. Die vorhandenen Zeilen bleiben, wie sie sind.',
    cellConflicts: `{ $count ->
       [one] 1 Wert der Datei steht im Konflikt mit der Tabelle. Welche Version soll gelten?
      *[other] { $count } Werte der Datei stehen im Konflikt mit der Tabelle. Welche Versionen sollen gelten?
    }`,
    cellsWithoutBase: `{ $count ->
       [one] 1 Wert weicht von der Tabelle ab. Die Datei zeigt nicht, ob er bearbeitet wurde oder veraltet ist. Welche Version soll gelten?
      *[other] { $count } Werte weichen von der Tabelle ab. Die Datei zeigt nicht, welche bearbeitet wurden und welche veraltet sind. Welche Versionen sollen gelten?
    }`,
    keepTableValues: 'Werte der Tabelle behalten',
    useFileValues: 'Werte der Datei übernehmen',
    conflictingValues: 'Werte mit Konflikten',
    inTable: 'In der Tabelle',
    inFile: 'In der Datei',
    moreKept: 'Nicht aufgeführt: { $count } weitere, bei denen die Werte der Tabelle bleiben.',
    moreOverwritten: 'Nicht aufgeführt: { $count } weitere, bei denen die Werte der Datei gelten.',
    replacedValues: 'Werte, die ersetzt werden',
    row: 'Zeile',
    column: 'Spalte',
    beforeAfter: 'Vorher → nachher',
    emptyCell: '(leer)',
    moreChanged: `{ $count ->
       [one] 1 weitere Zeile wird geändert.
      *[other] { $count } weitere Zeilen werden geändert.
    }`,
    totalQuestion: 'Zeile { $row } sieht aus wie die Summe der Zeilen darüber.',
    skipTotal: 'Auslassen',
    keepTotal: 'Als Zeile importieren',
    quotedQuestion: `{ $count ->
       [one] Zeile { $row } steht als Ganzes in Anführungszeichen.
      *[other] Mehrere Zeilen stehen als Ganzes in Anführungszeichen, etwa Zeile { $row }.
    }`,
    splitQuoted: 'Auf die Spalten verteilen',
    keepQuoted: 'In einer Zelle lassen',
    numbersQuestion: 'Wie sind die Zahlen in „{ $name }“ geschrieben?',
    decimalPoint: 'Wie 1,234.56',
    decimalComma: 'Wie 1.234,56',
    separator: 'Trennzeichen',
    comma: 'Komma',
    semicolon: 'Semikolon',
    tab: 'Tabulator',
    verticalBar: 'Senkrechter Strich',
    space: 'Leerzeichen',
    namesNormalized:
      'Eine Tabellenkalkulation hat offenbar Namen von Einträgen umgeschrieben, etwa { $name } statt { $key }.',
    matchNormalized: 'Diese Zeilen gehören zu den vorhandenen Einträgen',
    changedSince: `{ $count ->
       [one] Für 1 Eintrag enthält die Datei frühere Werte. Die jetzigen Werte bleiben, und Gelöschtes bleibt gelöscht.
      *[other] Für { $count } Einträge enthält die Datei frühere Werte. Die jetzigen Werte bleiben, und Gelöschtes bleibt gelöscht.
    }`,
    overwrite: 'Alle Änderungen mit den Werten der Datei überschreiben',
    keepFile: 'Als Datei ablegen',
    keepFileTitle: 'In { $folder }, mit Formeln und Blättern',
    rowsProgress: `{ $count ->
       [one] { $done } von 1 Zeile
      *[other] { $done } von { $count } Zeilen
    }`,
    sheetStopped: `{ $count ->
       [one] 1 Zeile wurde übernommen und bleibt. Importieren Sie die Datei erneut für die übrigen.
      *[other] { $count } Zeilen wurden übernommen und bleiben. Importieren Sie die Datei erneut für die übrigen.
    }`,
    written: `{ $count ->
       [one] 1 Eintrag geschrieben.
      *[other] { $count } Einträge geschrieben.
    }`,
    writtenAndSame: `{ $count ->
       [one] 1 Eintrag geschrieben, { $same } unverändert.
      *[other] { $count } Einträge geschrieben, { $same } unverändert.
    }`,
    showTable: 'Zur Tabelle',
    undoImport: 'Import rückgängig machen',
    asExcel: 'Excel',
    asExcelDetail: 'Die Zeilen, mit genauen Zahlen',
    asCsv: 'CSV',
    asCsvDetail: 'Die Zeilen, als reiner Text',
    mirrorInstead: 'Stattdessen laufend abgleichen…',
  },
} satisfies Translation<typeof t>;
