import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  transfer: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    stop: 'Stoppen',
    stopped: 'Gestoppt',
    failed: 'Ein Fehler ist aufgetreten',
    andMore: 'und { $count } weitere',

    exportTitle: 'Exportieren',
    exportWhat: 'Umfang',
    openFolder: 'Aktueller Ordner',
    wholeTeam: 'Gesamtes Team',
    wholeTeamDetail: 'Alle Ordner',
    exportAs: 'Format',
    asBackup: 'Sicherung',
    asBackupDetail: 'Eine einzelne Datei, die sich in Ringleaf importieren lässt',
    asZip: 'ZIP-Datei',
    asZipDetail: 'Normale Dateien, komprimiert zum Teilen oder Archivieren',
    asFolder: 'Ordner auf diesem Computer',
    asFolderDetail: 'Normale Dateien für Obsidian, Excel und andere Apps',
    exportInto: 'Ordner erstellen in',
    exportNeedsFolder: 'Wählen Sie einen Speicherort für den neuen Ordner.',
    plainHint: 'Kommentare und Versionsverlauf sind nicht enthalten. Jeder, der die Dateien hat, kann sie lesen.',
    exportShare: 'Bisher { $done } von { $total }, { $size }',
    exportGoesOn: 'Sie können diesen Dialog schließen. Der Export läuft im Hintergrund weiter.',
    exportFiles: `{ $count ->
       [one] 1 Datei, { $size }
      *[other] { $count } Dateien, { $size }
    }`,
    exportHasWarning: 'Export mit Warnung abgeschlossen',
    exportHasGaps: 'Export möglicherweise unvollständig',
    exportDetails: 'Details',
    exportedTo: 'Exportiert nach { $dir }',
    exportConflicts: `{ $count ->
      [one] 1 Element hat einen Konflikt.
     *[other] { $count } Elemente haben Konflikte.
    } Ältere Versionen haben „(conflict)“ im Namen.`,
    exportMissing: `{ $count ->
      [one] 1 Datei fehlt.
     *[other] { $count } Dateien fehlen.
    } Details finden Sie im Export in „Not exported.txt“.`,
    exportHint:
      'Enthält Kommentare, Konflikte und Löschungen, aber keinen Versionsverlauf. Jeder, der die Datei hat, kann sie lesen.',
    export: 'Exportieren',
    exportAskTitle: 'Mit ungelösten Konflikten exportieren?',
    exportAsk: `{ $count ->
      [one] Eine Zeile hat einen Konflikt. Die Datei enthält nur ihre neueste Version
     *[other] { $count } Zeilen haben Konflikte. Die Datei enthält jeweils nur die neueste Version
    }. Werte und Summen können daher falsch sein.`,
    exportAskMore: 'und { $count } weitere',
    exportAnyway: 'Trotzdem exportieren',
    exportResolve: 'Konflikte anzeigen',
    exportAgain: 'Erneut exportieren',
    exporting: 'Export läuft',
    exported: 'Export abgeschlossen',
    notExported: 'Export fehlgeschlagen',
    notSaved: 'Export nicht gespeichert',
    save: 'Speichern…',
    saveAgain: 'Erneut speichern…',
    exportProgress: `{ $count ->
      [one] Bisher 1 Element, { $size }
     *[other] Bisher { $count } Elemente, { $size }
    }`,
    exportDone: `{ $count ->
      [one] 1 Element ({ $size }) nach { $file } exportiert
     *[other] { $count } Elemente ({ $size }) nach { $file } exportiert
    }`,
    exportChoosePlace: `{ $count ->
      [one] Wählen Sie einen Speicherort für 1 Element ({ $size })
     *[other] Wählen Sie einen Speicherort für { $count } Elemente ({ $size })
    }`,
    exportNoPlace: `{ $count ->
      [one] Kein Speicherort gewählt. 1 Element ({ $size }) ist bereit zum Speichern.
     *[other] Kein Speicherort gewählt. { $count } Elemente ({ $size }) sind bereit zum Speichern.
    }`,
    exportInDownloads: 'Die Datei liegt im Download-Ordner oder am gewählten Speicherort.',
    nothingSaved: 'Es wurde nichts gespeichert.',
    unreachableTitle: 'Zu wenige Geräte sind online',
    unreachableText:
      'Einige Elemente sind nicht verfügbar, daher wäre der Export unvollständig. Versuchen Sie es erneut, wenn mehr Geräte online sind.',
    engineStoppedTitle: 'Ringleaf wurde auf diesem Computer beendet',
    engineStoppedText:
      'Der Export wurde nicht abgeschlossen und nicht gespeichert. Versuchen Sie es erneut, sobald Ringleaf wieder läuft.',
    expiredTitle: 'Export unterbrochen',
    expiredText: 'Ringleaf wurde neu gestartet, oder das Zeitlimit wurde überschritten. Versuchen Sie es erneut.',

    otherFile: 'Andere Datei…',
    checkingFile: 'Datei wird geprüft',
    checkAgain: 'Erneut prüfen',
    importConfirm: 'Diese Datei importieren?',
    nothingWrittenYet: 'Es wurde noch nichts importiert.',
    nothingToWrite: 'Es gibt nichts zu importieren.',
    restoreSuperseded:
      'Auch Elemente wiederherstellen, die seitdem geändert oder gelöscht wurden. Die aktuellen Versionen bleiben im Versionsverlauf.',
    import: 'Importieren',
    importing: 'Import läuft',
    importRead: '{ $sent } von { $size }',
    undoInChanges: 'Sie können dies 7 Tage lang über den Status unten in der Seitenleiste rückgängig machen.',
    importWritten: '{ $count } importiert',
    imported: 'Import abgeschlossen',
    importRepeatable: 'Ein erneuter Import derselben Datei ändert nichts.',
    notImported: 'Import fehlgeschlagen',
    partlyImported: 'Teilweise importiert',
    linesUntilStopped: 'Nach { $lines } gestoppt',
    recordsToChange: `{ $count ->
      [one] 1 Element wird geändert
     *[other] { $count } Elemente werden geändert
    }`,
    recordAdded: 'wird hinzugefügt',
    recordChanged: 'wird aus der Sicherung aktualisiert',
    recordRenamed: 'wird von { $name } verschoben',
    recordDeleted: 'wird gelöscht, wie in der Sicherung',
    recordEarlier: 'wird auf die gesicherte Version zurückgesetzt',
    recordBack: 'wird wiederhergestellt',
    failedLines: 'Fehlerhafte Zeilen',
    line: 'Zeile { $line }',
    unreadableTitle: 'Datei konnte nicht gelesen werden',
    unreadableText: 'Die Datei wurde verschoben, geändert oder gesperrt. Wählen Sie sie erneut aus.',
    checkingArchive: 'Elemente werden geprüft',
    archiveConfirm: 'Diese Elemente wiederherstellen?',
    archivePreview: 'Es wurde noch nichts wiederhergestellt. Neuere Änderungen des Teams bleiben erhalten.',
    olderItems: `{ $count ->
      [one] 1 älteres Element fehlt im Team
     *[other] { $count } ältere Elemente fehlen im Team
    }`,
    olderHint:
      'Möglicherweise wurden sie endgültig gelöscht, oder dies ist die letzte Kopie. Wählen Sie aus, was Sie wiederherstellen möchten.',
    olderSelectAll: 'Alle auswählen',
    olderChanges: '(ändert das Element des Teams)',
    olderDeletes: '(löscht das Element des Teams)',
    olderColumns: 'Spalten und Ansichten',
    olderComments: 'Kommentare',
    olderExpiry: 'Regeln für automatisches Löschen',
    olderPeople: 'Frühere Namen von Personen',
    olderTitles: 'Ordnernamen',
    archiveRestoring: 'Elemente werden wiederhergestellt',
    archiveRestored: 'Elemente wiederhergestellt',

    sheetConfirm: 'Diese Tabellendatei importieren?',
    sheetPreview: 'Prüfen Sie vor dem Import die Zeilen und Spalten.',
    unusable: 'Datei konnte nicht importiert werden',
    rows: `{ $count ->
       [one] 1 Zeile
      *[other] { $count } Zeilen
    }`,
    targetFolder: 'Importieren in',
    charset: 'Zeichenkodierung',
    sheet: 'Blatt',
    headings: 'Spaltenüberschriften',
    headingRow: 'in Zeile',
    keyColumn: 'Zeilen benennen nach',
    keyFirstCell: 'Erste Zelle der Zeile',
    columns: 'Spalten',
    columnKind: 'Spaltentyp für { $name }',
    moneyIn: '{ $kind } ({ $currency })',
    linkTo: 'Link zu { $folder }',
    formulaColumn: 'Übersprungen (Formelspalte)',
    deletedColumn: 'Übersprungen (gelöschte Spalte)',
    columnsLeftOut: 'Übersprungene Spalten, die aus dieser Tabelle gelöscht wurden: { $names }',
    dayFirst: 'Datum (Tag/Monat/Jahr)',
    monthFirst: 'Datum (Monat/Tag/Jahr)',
    dayOrderUnknown: 'Wählen Sie ein Datumsformat, sonst werden diese Werte als Text importiert.',
    rowsAbove: `{ $count ->
      [one] Zeile { $rows } steht über den Überschriften und wird übersprungen.
     *[other] Die Zeilen { $rows } stehen über den Überschriften und werden übersprungen.
    }`,
    totalRow: `{ $count ->
      [one] Zeile { $rows } ist eine Summenzeile und wurde übersprungen.
     *[other] Die Zeilen { $rows } sind Summenzeilen und wurden übersprungen.
    }`,
    sheetsLeftOut: 'Sie können jeweils ein Blatt importieren. Übersprungen: { $names }',
    linksLeftOut: 'Linkadressen werden nicht importiert: { $cells }',
    commentsLeftOut: 'Kommentare werden nicht importiert: { $cells }',
    listAndMore: '{ $list } und weitere',
    rowMessage: 'Zeile { $row }: { $message }',
    moreWarnings: `{ $count ->
       [one] und 1 weitere Warnung
      *[other] und { $count } weitere Warnungen
    }`,
    rowsFailed: `{ $count ->
      [one] 1 Zeile kann nicht importiert werden:
     *[other] { $count } Zeilen können nicht importiert werden:
    }`,
    comparing: 'Vergleich mit vorhandenen Zeilen',
    noChanges: 'Keine Änderungen',
    rowsAdded: `{ $count ->
       [one] 1 neue Zeile
      *[other] { $count } neue Zeilen
    }`,
    rowsChanged: `{ $count ->
       [one] 1 Zeile wird geändert
      *[other] { $count } Zeilen werden geändert
    }`,
    rowsUnchanged: '{ $count } unverändert',
    existingRows: 'Einige Zeilennamen gibt es in der Tabelle bereits. Wie möchten Sie fortfahren?',
    updateRows: 'Vorhandene Zeilen aktualisieren',
    addAsNew: 'Als neue Zeilen hinzufügen',
    asNewHint: 'Alle Zeilen der Datei werden hinzugefügt. Vorhandene Zeilen bleiben unverändert.',
    cellConflicts: `{ $count ->
       [one] 1 Wert der Datei steht im Konflikt mit der Tabelle. Welche Version soll gelten?
      *[other] { $count } Werte der Datei stehen im Konflikt mit der Tabelle. Welche Versionen sollen gelten?
    }`,
    cellsUnverified: `{ $count ->
       [one] 1 Wert weicht von der Tabelle ab. Zu wenige Geräte sind online, um zu prüfen, welcher neuer ist. Welche Version soll gelten?
      *[other] { $count } Werte weichen von der Tabelle ab. Zu wenige Geräte sind online, um zu prüfen, welche neuer sind. Welche Versionen sollen gelten?
    }`,
    cellsWithoutBase: `{ $count ->
       [one] 1 Wert weicht von der Tabelle ab. Die Datei zeigt nicht, ob er bearbeitet wurde oder veraltet ist. Welche Version soll gelten?
      *[other] { $count } Werte weichen von der Tabelle ab. Die Datei zeigt nicht, welche bearbeitet wurden und welche veraltet sind. Welche Versionen sollen gelten?
    }`,
    newConflicts: 'Seit Ihrer Antwort gibt es neue Konflikte. Wählen Sie jeweils eine Version.',
    keptCells: `{ $count ->
       [one] Ein anderer Import dieses Exports hat 1 Wert geändert. Er bleibt erhalten, sofern Sie nicht den Wert der Datei auswählen.
      *[other] Ein anderer Import dieses Exports hat { $count } Werte geändert. Sie bleiben erhalten, sofern Sie nicht die Werte der Datei auswählen.
    }`,
    keptValues: 'Werte, die erhalten bleiben',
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
    totalQuestion: `{ $count ->
      [one] Zeile { $rows } sieht aus wie eine Summe.
     *[other] Die Zeilen { $rows } sehen aus wie Summen.
    }`,
    skipTotal: `{ $count ->
      [one] Zeile überspringen
     *[other] Zeilen überspringen
    }`,
    keepTotal: `{ $count ->
      [one] Zeile importieren
     *[other] Zeilen importieren
    }`,
    currencyQuestion: 'Welche Währung ist „{ $sign }“ in „{ $name }“?',
    noCurrency: 'Keine davon',
    quotedQuestion: `{ $count ->
       [one] Zeile { $row } steht als Ganzes in Anführungszeichen.
      *[other] Mehrere Zeilen stehen als Ganzes in Anführungszeichen, etwa Zeile { $row }.
    }`,
    splitQuoted: 'Auf die Spalten verteilen',
    keepQuoted: 'In einer Zelle lassen',
    numbersQuestion: 'Welches Zahlenformat hat „{ $name }“?',
    editedNumbersQuestion: 'Welches Zahlenformat haben die Änderungen in „{ $name }“?',
    editedTextsQuestion: `{ $count ->
       [one] Ihre Tabellenkalkulation hat möglicherweise 1 Wert in „{ $name }“ umgewandelt. Welche Version soll gelten?
      *[other] Ihre Tabellenkalkulation hat möglicherweise { $count } Werte in „{ $name }“ umgewandelt. Welche Versionen sollen gelten?
    }`,
    decimalPoint: '1,234.56',
    decimalComma: '1.234,56',
    separator: 'Trennzeichen',
    comma: 'Komma',
    semicolon: 'Semikolon',
    tab: 'Tabulator',
    verticalBar: 'Senkrechter Strich',
    space: 'Leerzeichen',
    namesNormalized:
      'Ihre Tabellenkalkulation hat möglicherweise Zeilennamen umformatiert, etwa { $key } zu { $name }.',
    matchNormalized: 'Den vorhandenen Zeilen zuordnen',
    addNormalized: 'Diese als neue Zeilen hinzufügen',
    changedSince: `{ $count ->
      [one] 1 Zeile wurde nach dem Speichern dieser Datei geändert oder gelöscht. Diese Änderung bleibt erhalten.
     *[other] { $count } Zeilen wurden nach dem Speichern dieser Datei geändert oder gelöscht. Diese Änderungen bleiben erhalten.
    }`,
    overwrite: 'Alle Änderungen mit den Werten der Datei überschreiben',
    keepFile: 'Als Datei behalten',
    keepFileTitle: 'Datei mit Formeln und Blättern zu { $folder } hinzufügen',
    rowsProgress: `{ $count ->
       [one] { $done } von 1 Zeile
      *[other] { $done } von { $count } Zeilen
    }`,
    sheetStopped: `{ $count ->
      [one] 1 Zeile wurde importiert. Importieren Sie die Datei erneut, um den Rest hinzuzufügen.
     *[other] { $count } Zeilen wurden importiert. Importieren Sie die Datei erneut, um den Rest hinzuzufügen.
    }`,
    written: `{ $count ->
      [one] 1 Zeile importiert
     *[other] { $count } Zeilen importiert
    }`,
    writtenAndSame: `{ $count ->
      [one] 1 Zeile importiert, { $same } unverändert
     *[other] { $count } Zeilen importiert, { $same } unverändert
    }`,
    showTable: 'Tabelle öffnen',
    undoImport: 'Import rückgängig machen',
    exportWithoutBase: `{ $count ->
      [one] 1 Zeile ist
     *[other] { $count } Zeilen sind
    } zu groß, um die Originalwerte mitzuspeichern. Ein Import erkennt dort nicht, welche Zellen Sie bearbeitet haben.`,
    exportFormulaRisks: `Text in { $count ->
      [one] 1 Zelle
     *[other] { $count } Zellen
    } könnte in einer Tabellenkalkulation als Formel ausgeführt werden. Wählen Sie beim Öffnen einer CSV-Datei das Komma als Trennzeichen, oder exportieren Sie nach Excel.`,
    asExcel: 'Excel',
    asExcelDetail: 'Zeilen mit exakten Zahlen',
    asCsv: 'CSV',
    asCsvDetail: 'Zeilen als reiner Text',
    mirrorInstead: 'Stattdessen Spiegelordner einrichten…',
  },
} satisfies Translation<typeof t>;
