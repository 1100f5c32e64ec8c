import type { Translation } from '../i18n/translator.ts';
import type { t } from './sheets.ts';

export default {
  sheets: {
    fileTooLarge: 'Diese Tabellendatei ist zu groß. Erlaubt sind höchstens { $bytes } Bytes.',
    previewTooLarge: 'Diese Datei ist zu groß für die Tabellenansicht. Die Grenze liegt bei { $mib } MiB.',
    previewsBusy: 'Zu viele große Tabellen werden gleichzeitig geladen. Versuchen Sie es erneut.',
    tableEmpty: 'Diese Tabelle ist leer.',
    notText:
      'Dies ist keine Textdatei, oder ihre Kodierung ist nicht lesbar. Speichern Sie die Tabelle als CSV UTF-8 oder XLSX.',
    encodingUnknown: 'Diese Datei ist nicht in UTF-8 kodiert. Wählen Sie ihre Kodierung.',
    encodingUnknownOption:
      'Diese Datei ist nicht in UTF-8 kodiert. Geben Sie ihre Kodierung, etwa shift_jis, gbk, big5, euc-kr oder macintosh, in Content-Type oder mit --type "text/csv; charset=shift_jis" an.',
    isWebPage:
      'Diese Datei ist eine Webseite und keine Tabellendatei. Öffnen Sie sie in einer Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isPdf:
      'Diese Datei ist ein PDF. Kopieren Sie die Daten in eine Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isJson:
      'Dies ist eine JSON-Datei und keine Tabellendatei. Exportieren Sie die Daten aus ihrer App als CSV oder XLSX.',
    isRtf:
      'Diese Datei ist ein Textdokument. Kopieren Sie die Daten in eine Tabellenkalkulation und speichern Sie sie als XLSX oder CSV.',
    isOtherArchive:
      'Diese Datei ist keine XLSX- oder ODS-Arbeitsmappe, sondern vielleicht eine von Numbers. Speichern Sie sie als XLSX oder CSV.',
    isXlsb:
      'Diese Datei ist keine XLSX-Arbeitsmappe, sondern vielleicht eine binäre (XLSB). Speichern Sie sie als XLSX oder CSV.',
    isDocument:
      'Diese Datei ist keine Arbeitsmappe, sondern vielleicht ein Dokument oder eine Präsentation. Speichern Sie die Daten als XLSX oder CSV.',
    oldOrProtected:
      'Diese Arbeitsmappe ist passwortgeschützt oder stammt aus Excel 2003 oder älter. Speichern Sie sie ohne Passwort als XLSX oder CSV.',
    protected: 'Diese Arbeitsmappe ist passwortgeschützt. Entfernen Sie das Passwort und versuchen Sie es erneut.',
    outOfMemory:
      'Diese Arbeitsmappe braucht mehr als { $mib } MiB Arbeitsspeicher. Teilen Sie sie in kleinere Dateien auf.',
    outOfTime:
      'Das Lesen dieser Arbeitsmappe dauert länger als { $seconds } Sekunden. Teilen Sie sie in kleinere Dateien auf.',
    compressionBomb:
      '{ $part } in dieser Arbeitsmappe ist entpackt { $mib } MiB groß, mehr als { $ratio }-mal so groß wie in der Datei.',
    unpackedTooLarge:
      'Diese Arbeitsmappe ist entpackt größer als { $mib } MiB. Teilen Sie sie in kleinere Dateien auf.',
    sheetTooManyCells:
      'Dieses Blatt hat mehr als { $max } Zellen: mindestens { $rows } Zeilen mit { $columns } Spalten.',
    sheetTooManyCharacters: 'Dieses Blatt überschreitet die Grenze von { $max } Zeichen.',

    damaged: 'Diese Arbeitsmappe ist beschädigt: { $cause }.',
    causeZip: 'Das ZIP-Verzeichnis fehlt oder ist ungültig, etwa nach einem abgebrochenen Download',
    causePartMissing: '{ $part } fehlt',
    causeSheetMissing: 'Das Blatt „{ $sheet }“ fehlt',
    causeTextMissing: 'Der Text der Zelle { $cell } fehlt',
    causeInflate: '{ $part } lässt sich nicht entpacken ({ $reason })',
    causeChecksum: 'Die Prüfsumme von { $part } ist falsch',
    causeDepth: '{ $part } ist mehr als { $depth } Ebenen tief verschachtelt',
    causeToken: '{ $part } enthält ein Tag oder einen Text von mehr als { $mib } MiB',
    causeNotXml: '{ $part } ist kein XML',
    causeTruncated: '{ $part } endet mitten in { $tag }',
    causeMerges: 'Verbundene Zellen überlappen sich',

    noSheets: 'Das Blatt „{ $sheet }“ wurde nicht gefunden. Nur XLSX- und ODS-Arbeitsmappen haben Blätter.',
    noSuchSheet: 'Das Blatt „{ $sheet }“ wurde nicht gefunden. Verfügbare Blätter: { $names }.',
    noWorksheets: 'Das Blatt „{ $sheet }“ wurde nicht gefunden. Diese Arbeitsmappe hat keine Blätter.',
    noSuchColumn: 'Die Spalte „{ $column }“ wurde nicht gefunden. Verfügbare Spalten: { $names }.',
    noColumns: 'Die Spalte „{ $column }“ wurde nicht gefunden. Diese Datei hat keine Spalten.',
    headingEmpty: 'Zeile { $row } ist leer und kann keine Überschriften enthalten.',
    headingEmptyNext:
      'Zeile { $row } ist leer und kann keine Überschriften enthalten. Die nächste Zeile mit Werten ist { $nearest }.',
    headingEmptyLast:
      'Zeile { $row } ist leer und kann keine Überschriften enthalten. Die letzte Zeile mit Werten ist { $nearest }.',

    linkNotFound: '„{ $column }“ verweist auf „{ $title }“, aber diese Zeile gibt es nicht.',
    linkAmbiguous:
      '„{ $column }“ verweist auf „{ $title }“, aber mehrere Zeilen haben diesen Titel. Wählen Sie den Link in der Tabelle aus.',
    titleAmbiguous:
      'Mehrere Zeilen haben den Titel „{ $title }“, daher ist unklar, welche geändert werden soll. Exportieren Sie die Tabelle und bearbeiten Sie diese Datei, oder fügen Sie die Zeilen als neue Zeilen hinzu.',
    copyAmbiguous:
      'Mehrere Zeilen haben den Schlüssel von „{ $title }“, und es ist unklar, welche das Original ist. Leeren Sie in den Kopien die Spalte „key“.',
    titlesIncomplete: 'Einige vorhandene Zeilen sind nicht verfügbar. Ihre Titel wurden daher nicht verglichen.',
    rowCopied: 'Diese Zeile hat denselben Schlüssel wie Zeile { $row } und wird als neue Zeile hinzugefügt.',
    sameTitle: 'Diese Zeile wird hinzugefügt, obwohl die Tabelle „{ $title }“ schon enthält.',
    sameTitleOption:
      'Diese Zeile wird hinzugefügt, obwohl die Tabelle „{ $title }“ schon enthält. Mit titles=true oder --titles ändern Sie stattdessen die vorhandene Zeile.',
    rowMoved:
      'Diese Zeile wurde nach dem Export in eine andere Tabelle verschoben. Bearbeiten Sie sie dort, oder verschieben Sie sie zuerst zurück.',
    rowDisplaced:
      'Die Datei wurde ohne ihre ID- oder Schlüsselspalte sortiert, daher gehören diese Werte möglicherweise zu einer anderen Zeile. Machen Sie die Sortierung rückgängig, oder exportieren Sie die Tabelle erneut.',
    rowsSwapped:
      'Diese Zeile enthält die Werte, die für Zeile { $row } exportiert wurden. Prüfen Sie, ob die Datei ohne ihre ID- oder Schlüsselspalte sortiert wurde.',
    newColumn:
      '„{ $column }“ wird als neue Spalte hinzugefügt, und die Datei hat keine Spalte für { $names }. Falls die Spalte umbenannt wurde, verwenden Sie in der Datei den aktuellen Namen.',
    editedNumber:
      '„{ $after }“ in „{ $column }“ kann ein Dezimal- oder ein Tausendertrennzeichen enthalten. Das Dezimalzeichen legen Sie über editedNumbers oder --edited-numbers mit point oder comma fest.',
    editedText: `{ $count ->
      [one] „{ $after }“ ersetzt „{ $before }“ in „{ $column }“, aber möglicherweise hat eine Tabellenkalkulation den Text umgewandelt.
     *[other] Möglicherweise hat eine Tabellenkalkulation { $count } Texte umgewandelt, die in „{ $column }“ ersetzt werden, etwa „{ $before }“ in „{ $after }“.
    } Verwenden Sie editedTexts oder --edited-texts mit keep oder overwrite.`,
    renamedLinksStale: 'Einige Links verwenden möglicherweise noch den alten Namen.',
    rowTitleTaken:
      'Eine andere Zeile hat den Titel „{ $title }“. Wählen Sie einen anderen Titel, oder benennen Sie zuerst die andere Zeile um.',
    keptAsText: '„{ $column }“ ist eine Zahlenspalte, aber „{ $cell }“ ist keine reine Zahl und bleibt Text.',
    textNotNumber: '„{ $column }“ wird in neuen Zeilen als Text importiert, weil „{ $cell }“ keine reine Zahl ist.',
    textNotDate:
      '„{ $column }“ wird in neuen Zeilen wegen „{ $cell }“ als Text importiert. Ein Datum muss eindeutig sein, mit vollem Jahr und ohne Zeitzone.',
    textInWorkbook:
      '„{ $column }“ wird in neuen Zeilen als Text importiert, weil die Arbeitsmappe „{ $cell }“ als Text speichert.',
    textAmbiguous:
      '„{ $column }“ wird in neuen Zeilen als Text importiert, weil „{ $cell }“ { $first } oder { $second } sein kann.',
    textAmount:
      '„{ $column }“ wird in neuen Zeilen wegen „{ $cell }“ als Text importiert. Mit der Option „amounts“ importieren Sie die Spalte als Zahlen.',
    textColumn:
      '„{ $column }“ ist eine Textspalte, daher bleiben Beträge wie „{ $cell }“ Text. Ändern Sie den Spaltentyp, um sie als Zahlen zu importieren.',
    textBarcode: '„{ $column }“ wird als Text importiert, weil Werte wie „{ $cell }“ wie Barcodes aussehen.',
    currencyUnknown: 'Die Währung von „{ $column }“ ist unbekannt: „{ $sign }“ kann für { $codes } stehen.',
    formulaResults:
      '„{ $column }“ enthält Formeln. Ihre Ergebnisse werden als feste Werte importiert. Um weiter zu rechnen, fügen Sie eine Formelspalte hinzu.',
    numbersInDates:
      '„{ $column }“ ist eine Datumsspalte, aber die Datei enthält Zahlen wie „{ $cell }“, die Zahlen bleiben. Formatieren Sie sie als Datum und speichern Sie die Datei erneut.',
    textInChosen: `{ $count ->
      [one] „{ $cell }“ passt nicht zum Spaltentyp von „{ $column }“ und wird als Text importiert.
     *[other] { $count } Zellen wie „{ $cell }“ passen nicht zum Spaltentyp von „{ $column }“ und werden als Text importiert.
    }`,
    markAssumed:
      '„{ $cell }“ in „{ $column }“ wird nach dem Dezimalzeichen der anderen Spalten als { $number } gelesen.',
    keyColumnKept: 'Die Zeilen werden wie die vorhandenen nach „{ $column }“ benannt.',
    editKept:
      'Neuere Änderungen bleiben erhalten in: { $columns }. Mit bringBack=true oder --bring-back überschreiben Sie sie.',
    rowKept:
      'Diese Zeile wird übersprungen, weil ihr Datensatz nicht mehr in diesem Team ist oder ein anderer seinen Schlüssel hat. Mit bringBack=true oder --bring-back importieren Sie sie.',
    rowDeleted:
      'Diese Zeile wird übersprungen, weil sie nach dem Export gelöscht oder verschoben wurde. Mit bringBack=true oder --bring-back importieren Sie sie.',
    cellKept:
      '„{ $column }“ bleibt bei „{ $stored }“, weil eine andere Kopie dieses Exports importiert wurde. Um „{ $cell }“ zu schreiben, exportieren Sie die Tabelle erneut und bearbeiten Sie diese Datei.',
    cellConflict:
      'Konflikt in „{ $column }“: Die Datei enthält „{ $cell }“, die Tabelle „{ $stored }“. Verwenden Sie onConflict oder --on-conflict mit keep oder overwrite.',
    noBase:
      '„{ $column }“ enthält in der Tabelle „{ $stored }“, und die Datei zeigt nicht, dass „{ $cell }“ neuer ist. Verwenden Sie onConflict oder --on-conflict mit keep oder overwrite. Um importierte Werte zu aktualisieren, nennen Sie die Schlüsselspalte mit key oder --key. Mit asNew=true oder --as-new fügen Sie die Zeilen hinzu. Einen Export zum Bearbeiten erstellen Sie mit base=true oder --base.',
    cellUnverified:
      '„{ $column }“ enthält in der Tabelle „{ $stored }“, und zu wenige Geräte sind online, um zu prüfen, ob „{ $cell }“ neuer ist. Versuchen Sie es später erneut, oder verwenden Sie onConflict oder --on-conflict mit keep oder overwrite.',
    notImportedValue:
      '„{ $column }“ enthält in der Tabelle „{ $stored }“, was neuer sein kann als „{ $cell }“ in der Datei. Verwenden Sie onConflict oder --on-conflict mit keep oder overwrite.',
    changedInPreview:
      '„{ $column }“ wurde nach der Vorschau in „{ $stored }“ geändert, und die Datei enthält „{ $cell }“. Importieren Sie die Datei erneut, um einen Wert zu wählen.',
    readAsNumber: '„{ $column }“ wird als Zahl gelesen, aus „{ $cell }“ wird also { $number }.',
    unitKept:
      '„{ $column }“ enthält sowohl { $other } als auch { $unit }. Neue Werte wie „{ $cell }“ werden deshalb als Text importiert.',
    unitDropped:
      '„{ $column }“ enthält sowohl { $other } als auch { $unit }, aber „{ $cell }“ wird ohne Umrechnung als { $number } importiert.',
    unitUnknown:
      '„{ $cell }“ wird als { $number } importiert, aber „{ $column }“ zeigt die Einheit { $unit } nicht an. Prüfen Sie, ob die anderen Werte dieselbe Einheit haben.',
    zeroDropped: '„{ $cell }“ in „{ $column }“ wird ohne führende Null als { $number } importiert.',
    readAsChoice:
      '„{ $cell }“ in „{ $column }“ wird der Option „{ $choice }“ zugeordnet. Ist etwas anderes gemeint, fügen Sie zuerst die Option „{ $cell }“ hinzu.',
    separatorAmbiguous: 'Diese Datei verwendet möglicherweise ein anderes Trennzeichen. Prüfen Sie die Spalten.',
    mayBeHeadings: 'Diese Zeile sieht nach Überschriften aus, wird aber als Datenzeile importiert.',
    secondList:
      'Hier scheint eine zweite Liste zu beginnen. Ihre Zeilen werden in dieselbe Tabelle importiert. Auf einem eigenen Blatt lässt sie sich getrennt importieren.',
    declaredHeadings:
      'In dieser Zeile beginnt eine Tabelle oder ein Filter der Arbeitsmappe, aber sie wird nicht für die Überschriften verwendet.',
    earlierHeadings:
      'Diese Zeile passt zu den vorhandenen Spalten, aber die Überschriften stammen aus Zeile { $row }. Dadurch können Spalten hinzukommen.',
    aboveRange:
      'Diese Zeile scheint zu einer Liste zu gehören, wird aber nicht importiert, weil die Tabelle oder der Filter der Arbeitsmappe in Zeile { $row } beginnt.',
    mayBeRecord: 'Diese Zeile wird für die Überschriften verwendet, sieht aber wie eine Datenzeile aus.',
    mayBeTotal: 'Diese Zeile sieht wie eine Summe aus, wird aber als Datenzeile importiert und in Summen mitgezählt.',
    quotedRow: 'Diese ganze Zeile steht in Anführungszeichen und wird deshalb als eine Zelle gelesen.',
    strayQuote: 'Ein nicht geschlossenes Anführungszeichen wird als Text importiert.',
    tooManyCells:
      'Diese Zeile hat { $count } statt { $expected } Zellen. Ihre Werte stehen vielleicht in den falschen Spalten. Ein Wert mit dem Trennzeichen braucht Anführungszeichen.',
    keyMissing: 'Die Spalte „{ $column }“ ist in dieser Zeile leer.',
    duplicateKey: 'Zeile { $row } hat denselben Wert in „{ $column }“: { $key }',
    recordInConflict: '„{ $key }“ hat einen Konflikt mit { $count } Versionen. Lösen Sie zuerst den Konflikt.',
    notARecord: '„{ $key }“ ist bereits vorhanden und keine Zeile.',
    ambiguousName:
      'Mehrere Zeilen beginnen mit demselben Wert, daher kann „{ $key }“ eine andere Zeile sein. Fügen Sie die Zeilen als neue Zeilen hinzu, oder wählen Sie eine Spalte mit eindeutigen Namen.',
    ambiguousNameOption:
      'Mehrere Zeilen beginnen mit demselben Wert, daher kann „{ $key }“ ein anderer Datensatz sein. Mit asNew=true oder --as-new fügen Sie die Zeilen hinzu. Um Datensätze zu ändern, geben Sie mit key oder --key eine eindeutige Spalte an.',
    nameRespelled: '„{ $name }“ ist möglicherweise die Zeile „{ $key }“, von einer Tabellenkalkulation umformatiert.',
    nameRespelledOption:
      '„{ $name }“ ist möglicherweise der Datensatz „{ $key }“, von einer Tabellenkalkulation umformatiert. Mit respelled=true oder --respelled aktualisieren Sie ihn, mit respelled=false oder --no-respelled fügen Sie einen neuen hinzu.',
    nameMatchesSome:
      '„{ $name }“ kann die Zeile { $records } sein, weil Tabellenkalkulationen solche Namen umformatieren. Speichern Sie die Datei als XLSX, oder geben Sie den vollständigen Namen ein.',
    nameMatchesMany:
      '„{ $name }“ kann die Zeile { $records } oder eine andere sein, weil Tabellenkalkulationen solche Namen umformatieren. Speichern Sie die Datei als XLSX, oder geben Sie den vollständigen Namen ein.',
    quoted: '„{ $name }“',
    either: '{ $first } oder { $second }',
    formulaError: '„{ $column }“ enthält einen Formelfehler ({ $error }). Korrigieren Sie ihn in der Tabellendatei.',
    cellNotJson: '„{ $column }“ erwartet eine Liste oder ein Objekt, aber die Zelle enthält kein gültiges JSON.',
    ambiguousDate:
      'Das Datum „{ $cell }“ in „{ $column }“ kann { $first } oder { $second } sein. Wählen Sie ein Datumsformat, oder speichern Sie die Datei als XLSX.',
    ambiguousNumber:
      'Die Zahl „{ $cell }“ in „{ $column }“ kann { $first } oder { $second } sein. Speichern Sie die Datei als XLSX.',
    inexactNumber: 'Die Zahl „{ $cell }“ in „{ $column }“ ist nicht exakt. Speichern Sie die Datei als XLSX.',

    exportTooLarge:
      'Diese Zeilen sind zusammen größer als { $mib } MiB. Exportieren Sie sie stattdessen als Sicherung.',
    exportTooManyCells:
      'Ein Blatt fasst höchstens { $rows } Zeilen und { $columns } Spalten. Diese Tabelle ist größer.',
    cellTooLong:
      'Eine Zelle hat { $count } Zeichen, eine Arbeitsmappe erlaubt aber nur { $max }. Exportieren Sie stattdessen als CSV.',
  },
} satisfies Translation<typeof t>;
