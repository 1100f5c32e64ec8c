import type { Translation } from '../i18n/translator.ts';
import type { t } from './sheets.ts';

export default {
  sheets: {
    fileTooLarge: 'Eine Tabellendatei darf höchstens { $bytes } Bytes groß sein.',
    tableEmpty: 'Diese Tabelle ist leer.',
    notText: 'Diese Datei enthält keinen Text. Speichern Sie die Tabelle als CSV oder XLSX.',
    isWebPage:
      'Diese Datei ist trotz ihres Namens eine Webseite. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isPdf:
      'Diese Datei ist ein PDF. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isJson:
      'Diese Datei ist JSON, und dieses Format wird nicht gelesen. Exportieren Sie sie aus ihrer App als CSV oder XLSX.',
    isRtf:
      'Diese Datei ist ein Textdokument. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isOtherArchive:
      'Diese Datei ist keine XLSX- oder ODS-Arbeitsmappe, sondern vielleicht eine von Numbers. Speichern Sie sie als XLSX oder CSV.',
    isXlsb:
      'Diese Datei ist keine XLSX-Arbeitsmappe, sondern vielleicht eine binäre (XLSB). Speichern Sie sie als XLSX oder CSV.',
    isDocument:
      'Diese Datei ist keine Arbeitsmappe, sondern vielleicht ein Textdokument oder eine Präsentation. Speichern Sie sie als XLSX oder CSV.',
    oldOrProtected:
      'Diese Arbeitsmappe ist mit einem Passwort geschützt oder stammt aus Excel 2003 oder älter. Speichern Sie sie als XLSX oder CSV.',
    protected: 'Diese Arbeitsmappe ist mit einem Passwort geschützt. Speichern Sie sie ohne Passwort.',
    outOfMemory:
      'Diese Arbeitsmappe braucht mehr als { $mib } MiB Arbeitsspeicher. Teilen Sie sie in kleinere Dateien auf.',
    outOfTime:
      'Das Lesen dieser Arbeitsmappe dauert länger als { $seconds } Sekunden. Teilen Sie sie in kleinere Dateien auf.',
    compressionBomb:
      '{ $part } in dieser Arbeitsmappe ist entpackt { $mib } MiB groß, mehr als { $ratio }-mal so groß wie in der Datei.',
    unpackedTooLarge: 'Entpackt ist diese Arbeitsmappe größer als { $mib } MiB.',
    sheetTooManyCells:
      'Dieses Blatt hat mehr als { $max } Zellen: mindestens { $rows } Zeilen mit { $columns } Spalten.',
    sheetTooManyCharacters: 'Die Zellen dieses Blatts enthalten mehr als { $max } Zeichen.',

    damaged: 'Diese Arbeitsmappe ist beschädigt und lässt sich nicht lesen: { $cause }.',
    causeZip: 'Das ZIP-Verzeichnis fehlt oder ist ungültig, etwa nach einem abgebrochenen Download',
    causePartMissing: '{ $part } fehlt',
    causeSheetMissing: 'Das Blatt „{ $sheet }“ fehlt',
    causeTextMissing: 'Der Text der Zelle { $cell } fehlt',
    causeInflate: '{ $part } lässt sich nicht entpacken ({ $reason })',
    causeChecksum: 'Die Prüfsumme von { $part } ist falsch',
    causeDepth: '{ $part } verschachtelt mehr als { $depth } Elemente',
    causeToken: '{ $part } enthält ein Tag oder einen Text von mehr als { $mib } MiB',
    causeNotXml: '{ $part } ist kein XML',
    causeTruncated: '{ $part } endet mitten in { $tag }',
    causeMerges: 'Verbundene Zellen überlappen sich',

    noSheets: 'Es gibt kein Blatt „{ $sheet }“. Nur XLSX- und ODS-Arbeitsmappen haben Blätter.',
    noSuchSheet: 'Es gibt kein Blatt „{ $sheet }“, nur { $names }.',
    noWorksheets: 'Es gibt kein Blatt „{ $sheet }“ und auch kein anderes.',
    noSuchColumn: 'Es gibt keine Spalte „{ $column }“, nur { $names }.',
    noColumns: 'Es gibt keine Spalte „{ $column }“ und auch keine andere.',
    headingEmpty: 'Zeile { $row } ist leer und kann keine Überschriften enthalten.',
    headingEmptyNext:
      'Zeile { $row } ist leer und kann keine Überschriften enthalten. Die nächste Zeile mit Werten ist { $nearest }.',
    headingEmptyLast:
      'Zeile { $row } ist leer und kann keine Überschriften enthalten. Die letzte Zeile mit Werten ist { $nearest }.',

    linkNotFound: '„{ $column }“ nennt „{ $title }“, aber einen solchen Eintrag gibt es nicht.',
    linkAmbiguous:
      '„{ $column }“ nennt „{ $title }“, aber mehrere Einträge haben diesen Titel. Wählen Sie den Eintrag in der Tabelle.',
    titleAmbiguous:
      'Mehrere Zeilen haben den Titel „{ $title }“, daher ist unklar, welche geändert werden soll. Exportieren Sie die Tabelle und bearbeiten Sie diese Datei, oder fügen Sie die Zeilen als neue Zeilen hinzu.',
    copyAmbiguous:
      'Mehrere Zeilen haben den Schlüssel von „{ $title }“, und es ist unklar, welche das Original ist. Leeren Sie in den Kopien die Spalte „key“.',
    titlesIncomplete: 'Einige vorhandene Zeilen sind gerade nicht lesbar. Ihre Titel wurden daher nicht verglichen.',
    rowCopied: 'Diese Zeile hat denselben Schlüssel wie Zeile { $row } und wird als neue Zeile hinzugefügt.',
    sameTitle: 'Diese Zeile wird hinzugefügt, obwohl die Tabelle „{ $title }“ schon enthält.',
    sameTitleOption:
      'Diese Zeile wird hinzugefügt, obwohl die Tabelle „{ $title }“ schon enthält. Mit titles=true oder --titles ändern Sie stattdessen die vorhandene Zeile.',
    rowMoved:
      'Diese Zeile wurde seit dem Export in einen anderen Ordner verschoben. Ändern Sie sie dort, oder verschieben Sie sie zuerst zurück.',
    renamedLinksStale: 'Nach dem Umbenennen haben einige Links vielleicht noch den alten Namen.',
    rowTitleTaken:
      'Eine andere Zeile hat den Titel „{ $title }“. Wählen Sie einen anderen Titel, oder benennen Sie zuerst die andere Zeile um.',
    rowsReplaced: `{ $count ->
      [one] Die Datei ersetzt Werte in der vorhandenen Zeile „{ $title }“. Mit asNew=true oder --as-new fügen Sie ihre Zeilen stattdessen hinzu.
     *[other] Die Datei ersetzt Werte in { $count } vorhandenen Zeilen, etwa in „{ $title }“. Mit asNew=true oder --as-new fügen Sie ihre Zeilen stattdessen hinzu.
    }`,
    keptAsText: '„{ $column }“ ist eine Zahlenspalte, aber „{ $cell }“ ist keine reine Zahl und bleibt Text.',
    textNotNumber: 'Neue Datensätze erhalten „{ $column }“ als Text, weil „{ $cell }“ keine reine Zahl ist.',
    textNotDate:
      'Neue Datensätze erhalten „{ $column }“ als Text, weil „{ $cell }“ kein eindeutiges Datum mit vollem Jahr und ohne Zeitzone ist.',
    textInWorkbook:
      'Neue Datensätze erhalten „{ $column }“ als Text, weil die Arbeitsmappe „{ $cell }“ als Text speichert.',
    textAmbiguous:
      'Neue Datensätze erhalten „{ $column }“ als Text, weil „{ $cell }“ { $first } oder { $second } sein kann.',
    textAmount:
      'Neue Datensätze erhalten „{ $column }“ wegen „{ $cell }“ als Text. Die Option „amounts“ liest die Spalte als Zahlen.',
    textColumn:
      '„{ $column }“ ist eine Textspalte, daher bleiben Beträge wie „{ $cell }“ Text. Ändern Sie die Art der Spalte, um sie als Zahlen zu lesen.',
    numbersInDates:
      '„{ $column }“ ist eine Datumsspalte, aber die Datei enthält Zahlen wie „{ $cell }“, die Zahlen bleiben. Formatieren Sie sie als Datum und speichern Sie die Datei erneut.',
    textInChosen: `{ $count ->
      [one] „{ $cell }“ passt nicht zur Art von „{ $column }“ und bleibt Text.
     *[other] { $count } Zellen wie „{ $cell }“ passen nicht zur Art von „{ $column }“ und bleiben Text.
    }`,
    markAssumed:
      '„{ $cell }“ in „{ $column }“ wird nach dem Dezimalzeichen der anderen Spalten als { $number } gelesen.',
    keyColumnKept: 'Die Zeilen werden wie die vorhandenen Datensätze nach „{ $column }“ benannt.',
    editKept:
      'Der Datensatz behält seine spätere Änderung in: { $columns }. bringBack=true oder --bring-back überschreibt sie.',
    rowKept:
      'Die Zeile wird übersprungen: Ihr Datensatz hat das Team verlassen, oder ein anderer trägt seinen Namen. bringBack=true oder --bring-back schreibt sie.',
    rowDeleted:
      'Die Zeile wird übersprungen, weil ihr Datensatz nach dem Export gelöscht oder verschoben wurde. bringBack=true oder --bring-back schreibt sie.',
    cellConflict:
      'Konflikt in „{ $column }“: Die Datei enthält „{ $cell }“, und die Tabelle behält „{ $stored }“. Verwenden Sie onConflict oder --on-conflict mit keep oder overwrite.',
    noBase:
      'Die Datei hält nicht fest, welche Zellen bearbeitet wurden, und kann daher neuere Werte überschreiben, etwa die von „{ $title }“. Exportieren Sie mit base=true oder --base, oder verwenden Sie onConflict oder --on-conflict mit keep oder overwrite.',
    readAsNumber:
      '„{ $column }“ wird als Zahl gelesen, aus „{ $cell }“ wird also { $number }. keepText=true oder --keep-text behält den Text.',
    readAsChoice:
      '„{ $cell }“ in „{ $column }“ wird als Auswahlwert „{ $choice }“ gelesen. Ist etwas anderes gemeint, fügen Sie zuerst den Auswahlwert „{ $cell }“ hinzu.',
    countKept:
      '„{ $column }“ bleibt { $stored }, weil { $cell } in der Datei einem früheren Bestand entspricht. Wurde { $cell } gezählt, muss die Zahl in der Tabelle eingetragen werden.',
    separatorAmbiguous: 'Die Zellen könnten durch ein anderes Zeichen getrennt sein. Prüfen Sie die Spalten.',
    mayBeHeadings: 'Diese Zeile sieht nach Überschriften aus, wird aber als Eintrag gelesen.',
    mayBeRecord: 'Diese Zeile liefert die Überschriften, sieht aber wie ein Eintrag aus.',
    mayBeTotal: 'Diese Zeile sieht wie eine Summe aus, wird aber als Eintrag gelesen und in Summen mitgezählt.',
    quotedRow: 'Diese ganze Zeile steht in Anführungszeichen und wird deshalb als eine Zelle gelesen.',
    strayQuote: 'Ein Anführungszeichen wird nicht geschlossen und als normales Zeichen gelesen.',
    tooManyCells:
      'Diese Zeile hat { $count } statt { $expected } Zellen. Ihre Werte stehen vielleicht in den falschen Spalten. Ein Wert mit dem Trennzeichen braucht Anführungszeichen.',
    damagedCharacter:
      'Ein Zeichen in dieser Zeile ist beschädigt (kein UTF-8). Speichern Sie die Datei als CSV UTF-8 oder XLSX.',
    keyMissing: 'Die Spalte „{ $column }“ ist in dieser Zeile leer.',
    duplicateKey: 'Zeile { $row } hat denselben Wert in „{ $column }“: { $key }',
    recordInConflict: '„{ $key }“ hat { $count } Versionen. Führen Sie sie zuerst zusammen.',
    notARecord: '„{ $key }“ gibt es schon, und es ist kein Eintrag.',
    ambiguousName:
      'Mehrere Zeilen beginnen mit demselben Wert, daher kann „{ $key }“ eine andere Zeile sein. Fügen Sie die Zeilen als neue Zeilen hinzu, oder wählen Sie eine Spalte mit eindeutigen Namen.',
    ambiguousNameOption:
      'Mehrere Zeilen beginnen mit demselben Wert, daher kann „{ $key }“ ein anderer Eintrag sein. Mit asNew=true oder --as-new fügen Sie die Zeilen hinzu. Um Einträge zu ändern, geben Sie mit key oder --key eine eindeutige Spalte an.',
    nameMatchesSome:
      '„{ $name }“ kann der Eintrag { $records } sein, weil Tabellenkalkulationen solche Namen umschreiben. Speichern Sie die Datei als XLSX, oder schreiben Sie den Namen aus.',
    nameMatchesMany:
      '„{ $name }“ kann der Eintrag { $records } oder ein anderer sein, weil Tabellenkalkulationen solche Namen umschreiben. Speichern Sie die Datei als XLSX, oder schreiben Sie den Namen aus.',
    quoted: '„{ $name }“',
    either: '{ $first } oder { $second }',
    formulaError: '„{ $column }“ ließ sich nicht berechnen ({ $error }). Korrigieren Sie das in der Tabellendatei.',
    cellNotJson: '„{ $column }“ ist hier eine Liste oder ein Objekt, aber die Zelle enthält kein JSON.',
    ambiguousDate:
      '„{ $column }“ ist hier ein Datum, und „{ $cell }“ kann { $first } oder { $second } sein. Geben Sie an, welche Zahl der Tag ist, oder speichern Sie die Datei als XLSX.',
    ambiguousNumber:
      '„{ $column }“ ist hier eine Zahl, und „{ $cell }“ kann { $first } oder { $second } sein. Speichern Sie die Datei als XLSX.',
    inexactNumber: '„{ $column }“ ist hier eine Zahl, und „{ $cell }“ ist gerundet. Speichern Sie die Datei als XLSX.',

    exportTooLarge: 'Die Einträge sind zusammen größer als { $mib } MiB. Exportieren Sie sie als Sicherung.',
    exportTooManyCells:
      'Ein Blatt fasst höchstens { $rows } Zeilen und { $columns } Spalten. Diese Tabelle ist größer.',
    cellTooLong:
      'Eine Zelle einer Arbeitsmappe fasst { $max } Zeichen, aber eine hat { $count }. Exportieren Sie als CSV.',
  },
} satisfies Translation<typeof t>;
