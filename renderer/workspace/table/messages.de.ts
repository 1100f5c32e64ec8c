import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  table: {
    cancel: 'Abbrechen',
    undo: 'Rückgängig',
    retry: 'Erneut versuchen',
    saveAgain: 'Erneut speichern',

    recordsIn: 'Zeilen in { $folder }',
    loading: 'Zeilen werden gelesen…',
    loadFailed: 'Die Zeilen konnten nicht gelesen werden',
    noRecords: 'Hier gibt es noch keine Zeilen',
    noRecordsText: 'Legen Sie eine Zeile oder eine Spalte an, oder fügen Sie Zellen aus einer Tabelle ein.',
    noRecordsBesideNotes: 'Eine Zeile hat benannte Felder. Notizen und Dateien dieses Ordners finden Sie in der Liste.',
    showList: 'Liste anzeigen',
    name: 'Name',
    columnTitleReader: '{ $column }: sortieren. Alt+← und Alt+→: schmaler, breiter',
    columnTitle: '{ $column }: sortieren. Alt+← und Alt+→: schmaler, breiter; mit Umschalt: nach links, nach rechts',
    conflict: 'Konflikt',
    offline: 'Nicht erreichbar',
    offlineTitle: 'Die Geräte mit dieser Zeile sind nicht erreichbar. Sie erscheint, sobald die Geräte zurück sind.',
    print: 'Drucken',
    table: 'Tabelle',
    total: 'Gesamt',
    printedPart: '{ $folder }: { $shown } von { $count }',

    recordsShown: `{ $count ->
       [one] { $shown } von 1 Zeile
      *[other] { $shown } von { $count } Zeilen
    }`,
    rowsShown: '{ $shown } von { $count }',
    firstRows: 'Die ersten { $shown } von { $count } Zeilen',
    tableGone: 'Diese Tabelle wurde gelöscht oder hat dieses Gerät noch nicht erreicht.',
    viewGone: 'Diese Ansicht wurde gelöscht oder hat dieses Gerät noch nicht erreicht.',
    rows: `{ $count ->
     [one] 1 Zeile
    *[other] { $count } Zeilen
  }`,
    similarShown: 'Kein genauer Treffer, daher ähnliche Schreibweisen',
    exportShown: 'Diese als Excel speichern…',
    loadingMore: 'Weitere werden gelesen…',
    notRecords: `{ $count ->
       [one] 1 Notiz oder Datei steht nur in der Liste
      *[other] { $count } Notizen und Dateien stehen nur in der Liste
    }`,
    hiddenFields: `{ $count ->
       [one] 1 weiteres Feld auf den Seiten der Zeilen
      *[other] { $count } weitere Felder auf den Seiten der Zeilen
    }`,
    truncated: 'Nur die ersten { $count } werden angezeigt',
    partial: 'Es können Zeilen fehlen: Geräte sind nicht erreichbar',
    stale: 'Zuletzt gelesener Stand: { $reason }',

    searchLabel: 'Zeilen nach Wörtern filtern',
    searchPlaceholder: 'Nach Wörtern filtern',
    noMatch: 'Keine Zeile passt',
    noMatchText: `{ $count ->
       [one] 1 Zeile wurde durchsucht.
      *[other] { $count } Zeilen wurden durchsucht.
    }`,
    showAll: 'Alle Zeilen anzeigen',
    filters: 'Filter',
    filterColumn: 'Nach { $column } filtern',
    filterTitle: 'Nur anzeigen',
    untilToday: 'Bis heute',
    nextDays: 'Nächste { $count } Tage',
    from: 'Von',
    to: 'Bis',
    rangeReversed: 'Dieser Bereich endet vor seinem Anfang, daher passt keine Zeile.',
    swapEnds: 'Anfang und Ende tauschen',
    notANumber: 'Das ist keine Zahl.',
    findValue: 'Wert suchen',
    emptyChoice: 'Leer',
    empty: 'leer',
    moreValues: 'und { $count } weitere: Tippen Sie einen Teil des gesuchten Werts',
    me: 'Ich',
    clearFilter: 'Wieder alle anzeigen',
    removeFilter: 'Diesen Filter entfernen',
    filterValues: '{ $count } Werte',
    filterUntil: 'bis { $to }',
    filterFrom: 'ab { $from }',
    filterRange: '{ $from } bis { $to }',

    new: 'Neu',
    newRow: 'Neue Zeile',
    newRowIn: 'Neue Zeile: { $place }',
    newRowInGroup: 'Neue Zeile in dieser Gruppe (Umschalt+Eingabe)',
    add: 'Hinzufügen',
    numberedColumn: 'Spalte { $number }',
    pasteTooWide: 'Am Telefon lassen sich höchstens { $count } Spalten einfügen.',
    columnsAdded: `{ $count ->
     [one] 1 Spalte hinzugefügt.
    *[other] { $count } Spalten hinzugefügt.
  }`,
    newRecordTitle: 'Neue Zeile (n)',
    newRecordName: '{ $column } einer neuen Zeile',
    cellsAfterLastColumn: `{ $count ->
       [one] 1 Zelle liegt hinter der letzten Spalte. Neue Spalten importieren Sie mit einer Tabellendatei.
      *[other] { $count } Zellen liegen hinter der letzten Spalte. Neue Spalten importieren Sie mit einer Tabellendatei.
    }`,
    addWithoutCell: `{ $count ->
       [one] 1 Zeile ohne diese Zelle hinzufügen
      *[other] { $count } Zeilen ohne diese Zelle hinzufügen
    }`,
    addWithoutCells: `{ $count ->
       [one] 1 Zeile ohne diese Zellen hinzufügen
      *[other] { $count } Zeilen ohne diese Zellen hinzufügen
    }`,
    recordsAdded: `{ $count ->
       [one] 1 Zeile hinzugefügt.
      *[other] { $count } Zeilen hinzugefügt.
    }`,
    recordsPartlyAdded: `{ $count ->
       [one] 1 Zeile hinzugefügt, { $failed } nicht: { $reason }
      *[other] { $count } Zeilen hinzugefügt, { $failed } nicht: { $reason }
    }`,

    cellLabel: '{ $column } von { $record }',
    fillAll: '<keys/> füllt alle { $count } Zellen',
    editDisputed: 'Diese Zelle hat einen Konflikt. Drücken Sie die Eingabetaste, um ihn zu lösen.',
    editConflict: 'Zwei Personen haben diese Zeile geändert. Mit der Eingabetaste führen Sie sie zusammen.',
    editInRecord: 'Das lässt sich nur auf der Seite der Zeile bearbeiten. Die Eingabetaste öffnet sie.',
    unsaved: `{ $count ->
       [one] Eine Änderung ist noch nicht gespeichert: { $reason }
      *[other] { $count } Änderungen sind noch nicht gespeichert: { $reason }
    }`,

    selected: '{ $count } Zeilen ausgewählt',
    selectedWithSum: '{ $count } Zeilen ausgewählt, Summe { $sum }',
    printLabels: 'Etiketten drucken',
    exportSelected: 'Als Excel speichern…',
    restoreSelected: 'Zurücksetzen…',
    changeAll: 'Ein Feld bei allen ändern…',
    move: 'Verschieben…',
    delete: 'Löschen…',
    clearInstead: 'Nur die Zellen leeren',

    changeRecords: `{ $count ->
       [one] 1 Zeile ändern
      *[other] { $count } Zeilen ändern
    }`,
    pasteCells: `{ $count ->
       [one] 1 Zelle einfügen
      *[other] { $count } Zellen einfügen
    }`,
    changeCells: `{ $count ->
       [one] 1 Zelle ändern
      *[other] { $count } Zellen ändern
    }`,
    field: 'Feld',
    newValue: 'Neuer Wert',
    andMore: 'und { $count } weitere',
    nothingChanges: 'Es ändert sich nichts: Das steht schon da.',
    cellsSkipped: `{ $count ->
       [one] 1 Zelle bleibt: Sie hat einen Konflikt, wird berechnet oder lässt sich nur auf der Seite der Zeile bearbeiten.
      *[other] { $count } Zellen bleiben: Sie haben Konflikte, werden berechnet oder lassen sich nur auf der Seite der Zeile bearbeiten.
    }`,
    cellsOutside: `{ $count ->
       [one] 1 Zelle liegt außerhalb der Tabelle oder auf dem Namen einer Zeile und wird ausgelassen. Neue Zeilen importieren Sie mit einer Tabellendatei.
      *[other] { $count } Zellen liegen außerhalb der Tabelle oder auf dem Namen einer Zeile und werden ausgelassen. Neue Zeilen importieren Sie mit einer Tabellendatei.
    }`,
  },
} satisfies Translation<typeof t>;
