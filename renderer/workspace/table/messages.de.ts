import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  table: {
    cancel: 'Abbrechen',
    undo: 'Rückgängig',
    retry: 'Erneut versuchen',
    saveAgain: 'Erneut speichern',

    recordsIn: 'Zeilen in { $folder }',
    loading: 'Zeilen werden geladen…',
    loadFailed: 'Zeilen konnten nicht geladen werden',
    noRecords: 'Noch keine Zeilen',
    noRecordsText:
      'Fügen Sie eine Zeile oder Spalte hinzu, oder kopieren Sie Zellen aus einer Tabellenkalkulation hierher.',
    noRecordsBesideNotes: 'Notizen und Dateien dieses Ordners finden Sie in der Listenansicht.',
    showList: 'Liste anzeigen',
    name: 'Name',
    columnTitleReader: 'Nach { $column } sortieren. Alt+←/→ ändert die Breite.',
    columnTitle: 'Nach { $column } sortieren. Alt+←/→ ändert die Breite, Alt+Umschalt+←/→ verschiebt die Spalte.',
    conflict: 'Konflikt',
    offline: 'Nicht verfügbar',
    offlineTitle: 'Diese Zeile wird geladen, sobald ein Gerät mit einer Kopie online ist.',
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
    tableGone: 'Diese Tabelle wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    viewGone: 'Diese Ansicht wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    rows: `{ $count ->
     [one] 1 Zeile
    *[other] { $count } Zeilen
  }`,
    similarShown: 'Keine genauen Treffer. Ähnliche Ergebnisse werden angezeigt',
    exportShown: 'Nach Excel exportieren…',
    loadingMore: 'Weitere werden geladen…',
    notRecords: `{ $count ->
      [one] { $count } Notiz oder Datei erscheint nur in der Listenansicht
     *[other] { $count } Notizen und Dateien erscheinen nur in der Listenansicht
    }`,
    hiddenFields: `{ $count ->
      [one] { $count } weiteres Feld beim Öffnen einer Zeile sichtbar
     *[other] { $count } weitere Felder beim Öffnen einer Zeile sichtbar
    }`,
    truncated: 'Nur die ersten { $count } Zeilen werden angezeigt',
    partial: 'Möglicherweise fehlen Zeilen, da Geräte offline sind',
    stale: 'Diese Zeilen sind möglicherweise veraltet. { $reason }',

    searchLabel: 'Zeilen durchsuchen',
    searchPlaceholder: 'Zeilen durchsuchen',
    noMatch: 'Keine passenden Zeilen',
    noMatchText: `{ $count ->
       [one] 1 Zeile wurde durchsucht.
      *[other] { $count } Zeilen wurden durchsucht.
    }`,
    showAll: 'Alle Zeilen anzeigen',
    filters: 'Filter',
    filterColumn: 'Nach { $column } filtern',
    filterTitle: 'Filter',
    untilToday: 'Bis heute',
    nextDays: 'Nächste { $count } Tage',
    from: 'Von',
    to: 'Bis',
    rangeReversed: 'Es gibt keine Treffer, da der Bereich vor seinem Anfang endet.',
    swapEnds: 'Anfang und Ende tauschen',
    notANumber: 'Geben Sie eine Zahl ein.',
    findValue: 'Werte suchen',
    emptyChoice: 'Leer',
    empty: 'leer',
    moreValues: '{ $count } weitere. Grenzen Sie die Liste mit der Suche ein.',
    me: 'Ich',
    clearFilter: 'Filter zurücksetzen',
    removeFilter: 'Filter entfernen',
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
    pasteTooWide: 'Auf dem Handy können Sie höchstens { $count } Spalten einfügen.',
    columnsAdded: `{ $count ->
     [one] 1 Spalte hinzugefügt.
    *[other] { $count } Spalten hinzugefügt.
  }`,
    newRecordTitle: 'Neue Zeile (n)',
    newRecordName: '{ $column } für neue Zeile',
    cellsAfterLastColumn: `{ $count ->
      [one] { $count } Zelle passt nicht in die vorhandenen Spalten. Importieren Sie eine Tabellendatei, um Spalten hinzuzufügen.
     *[other] { $count } Zellen passen nicht in die vorhandenen Spalten. Importieren Sie eine Tabellendatei, um Spalten hinzuzufügen.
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
      [one] { $count } Zeile hinzugefügt, { $failed } fehlgeschlagen. { $reason }
     *[other] { $count } Zeilen hinzugefügt, { $failed } fehlgeschlagen. { $reason }
    }`,

    cellLabel: '{ $column } von { $record }',
    fillAll: '<keys/> füllt alle { $count } Zellen',
    editDisputed: 'Diese Zelle hat einen Konflikt. Drücken Sie die Eingabetaste, um ihn zu lösen.',
    editConflict: 'Diese Zeile hat einen Konflikt. Drücken Sie die Eingabetaste, um ihn zu lösen.',
    editInRecord: 'Drücken Sie die Eingabetaste, um die Zeile zu öffnen und dieses Feld zu bearbeiten.',
    unsaved: `{ $count ->
      [one] { $count } Änderung ist noch nicht gespeichert. { $reason }
     *[other] { $count } Änderungen sind noch nicht gespeichert. { $reason }
    }`,

    selected: `{ $count ->
      [one] { $count } Zeile ausgewählt
     *[other] { $count } Zeilen ausgewählt
    }`,
    selectedWithSum: `{ $count ->
      [one] { $count } Zeile ausgewählt · Summe: { $sum }
     *[other] { $count } Zeilen ausgewählt · Summe: { $sum }
    }`,
    printLabels: 'Etiketten drucken',
    exportSelected: 'Nach Excel exportieren…',
    restoreSelected: 'Früheren Stand wiederherstellen…',
    changeAll: 'Feld bearbeiten…',
    move: 'Verschieben…',
    delete: 'Löschen…',
    clearInstead: 'Stattdessen Zellen leeren',

    changeRecords: `{ $count ->
      [one] { $count } Zeile bearbeiten
     *[other] { $count } Zeilen bearbeiten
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
    nothingChanges: 'Es werden keine Zellen geändert.',
    cellsSkipped: `{ $count ->
      [one] { $count } Zelle wird übersprungen (im Konflikt, berechnet oder nur in der geöffneten Zeile bearbeitbar).
     *[other] { $count } Zellen werden übersprungen (im Konflikt, berechnet oder nur in der geöffneten Zeile bearbeitbar).
    }`,
    cellsOutside: `{ $count ->
      [one] { $count } Zelle außerhalb der Tabelle oder in der Namensspalte wird übersprungen. Importieren Sie eine Tabellendatei, um Zeilen hinzuzufügen.
     *[other] { $count } Zellen außerhalb der Tabelle oder in der Namensspalte werden übersprungen. Importieren Sie eine Tabellendatei, um Zeilen hinzuzufügen.
    }`,
  },
} satisfies Translation<typeof t>;
