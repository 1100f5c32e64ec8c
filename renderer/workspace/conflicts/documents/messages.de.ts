import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  documents: {
    reading: 'Dateien werden geladen…',
    differences: `{ $count ->
      [0] Keine Unterschiede im Text
      [one] Ein Unterschied im Text
     *[other] { $count } Unterschiede im Text
    }`,
    onlyText: 'Bilder, Formatierungen und Formeln werden nicht verglichen.',
    cut: 'Nur die ersten { $size } Text werden angezeigt und verglichen.',
    after: 'Nach „{ $text }“',
    nothing: 'Kein Text',
    more: 'Weitere Unterschiede anzeigen',
    noText:
      'Es konnte kein Text gelesen werden ({ $label }). Die Datei ist möglicherweise gescannt, geschützt oder beschädigt.',
    notRead: 'Die Datei konnte nicht gelesen werden ({ $label }). { $reason }',
    tryAgain: 'Erneut versuchen',
    question: 'Welche Version möchten Sie behalten?',
    keep: 'Behalten',
    keepOriginal: 'Original behalten',
    keepAll: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    keepAllText: 'Jede Version wird als eigene Datei gespeichert.',
    original: 'Original',
    image: 'Bild: { $label }',
    imageFailed: 'Die Vorschau konnte nicht geladen werden.',
    textOf: 'Dateitext: { $label }',
    changes: `{ $count ->
      [0] Keine Änderungen an Werten oder Formeln
      [one] Eine Änderung
     *[other] { $count } Änderungen
    }`,
    results: `{ $count ->
      [one] Ein neu berechnetes Ergebnis
     *[other] { $count } neu berechnete Ergebnisse
    }`,
    unlisted: `{ $count ->
      [one] Eine weitere Änderung wird nicht angezeigt.
     *[other] { $count } weitere Änderungen werden nicht angezeigt.
    }`,
    kind: `{ $kind ->
      [row-added] Zeile hinzugefügt
      [row-removed] Zeile gelöscht
      [row-moved] Zeilen umsortiert
      [column-added] Spalte hinzugefügt
      [column-removed] Spalte gelöscht
      [column-moved] Spalten umsortiert
      [sheet-added] Blatt hinzugefügt
      [sheet-removed] Blatt gelöscht
     *[sheet-renamed] Blatt umbenannt
    }`,
    address: `{ $part ->
      [row] Zeile { $address }
      [column] Spalte { $address }
     *[cell] { $address }
    }`,
    onlyCells: 'Formatierungen, Diagramme, Bilder, Kommentare, benannte Bereiche und Makros werden nicht verglichen.',
    noBase:
      'Das Original ist nicht verfügbar. Angezeigt werden Unterschiede zur Version von { $label }, die von beiden Seiten stammen können.',
    notCompared:
      'Die Versionen konnten nicht verglichen werden. Eine Datei ist möglicherweise geschützt, beschädigt oder zu groß.',
    tooLarge:
      'Diese Arbeitsmappe ist zu groß für einen Vergleich. Das Limit liegt bei { $rows } Zeilen und { $cells } gefüllten Zellen.',
    part: `{ $part ->
      [header] Kopfzeile
      [footer] Fußzeile
      [footnote] Fußnote
      [endnote] Endnote
     *[comment] Kommentar
    }`,
    attachedTo: 'Zu „{ $text }“',
    table: 'Tabelle { $number }',
    tableRow: 'Zeile { $number }',
    tableColumn: 'Spalte { $number }',
    check: 'Prüfen',
    why: `{ $question ->
      [same-number] Dieselbe Zahl wurde mehrfach eingetragen. Wenn die Änderung für jede Person zählt, korrigieren Sie die Zelle.
      [duplicate] Eine andere neue Zeile hat denselben Wert. Wenn er eindeutig sein muss, ändern Sie einen davon.
     *[short-range] Auf diesen Bereich folgen neue Zellen. Wenn er sie einschließen soll, verwenden Sie diese Formel.
    }`,
    atStart: 'Am Anfang',
    empty: 'leer',
    moreCells: 'und { $count } weitere',
    disputed: 'Konflikt',
    offer: 'Alle Änderungen in einer Datei behalten',
    offerOpen: '„Kombinieren“ öffnet die Version von { $label }, damit Sie die anderen Änderungen übernehmen können.',
    offerDownload:
      '„Kombinieren“ lädt die Version von { $label } herunter, damit Sie die anderen Änderungen übernehmen können.',
    combine: 'Kombinieren',
    startFrom: 'Mit Version von { $label } beginnen',
    combineTitle: 'Versionen kombinieren',
    stepsOpen: 'Übernehmen Sie diese Änderungen in die geöffnete Datei, speichern Sie sie und wählen Sie „Fertig“.',
    stepsDownload:
      'Übernehmen Sie diese Änderungen in die heruntergeladene Datei, laden Sie sie hoch und wählen Sie „Fertig“.',
    insertFirst: 'Legen Sie zuerst alle neuen Zeilen und Spalten an, damit die Zelladressen stimmen.',
    nothingToCopy: 'Es sind keine Änderungen mehr zu übernehmen.',
    checkOthers: 'Öffnen Sie die andere Version, um diese zu übernehmen.',
    versionBy: 'Version von { $label }',
    notSaved: 'Noch keine Änderungen gespeichert',
    savedAt: 'Gespeichert · { $time }',
    openAgain: 'Erneut öffnen',
    downloadAgain: 'Erneut herunterladen',
    upload: 'Hochladen…',
    ticked: '{ $count } von { $total } erledigt',
    back: 'Zurück',
    done: 'Fertig',
    lacking: `{ $count ->
      [one] Eine Änderung fehlt
     *[other] { $count } Änderungen fehlen
    }`,
    lackingText:
      'Die gespeicherte Datei enthält diese Änderungen nicht. Wenn Sie jetzt abschließen, werden sie verworfen.',
    notChecked: 'Die gespeicherte Datei konnte nicht geprüft werden',
    savedFile: 'Gespeicherte Datei',
    goBack: 'Zurück',
    finishAnyway: 'Trotzdem abschließen',
    saveFirst: 'Die Datei ist noch unverändert. Speichern Sie sie zuerst in ihrer App.',
    uploadFirst: 'Laden Sie zuerst die kombinierte Datei hoch.',
    stillSaving: 'Die Datei wird noch gespeichert. Versuchen Sie es gleich erneut.',
    wrongType: 'Wählen Sie eine Datei mit der Endung { $extension }.',
    changedMeanwhile: 'Jemand hat eine neue Version gespeichert. Prüfen Sie die aktualisierten Änderungen.',
  },
} satisfies Translation<typeof t>;
