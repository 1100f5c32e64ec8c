import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableViews: {
    view: 'Ansicht',
    views: 'Ansichten',
    all: 'Alle',
    options: 'Ansichtsoptionen',
    viewMenu: 'Befehle zur Ansicht',
    layout: 'Darstellung',
    table: 'Tabelle',
    board: 'Board',
    calendar: 'Kalender',
    showAs: `{ $layout ->
    [board] Als Board zeigen
    [calendar] Als Kalender zeigen
   *[table] Als Tabelle zeigen
  }`,
    columns: 'Spalten',
    onCards: 'Auf den Karten',
    lanesBy: 'Bahnen nach',
    daysBy: 'Tage nach',

    groupBy: 'Gruppieren nach',
    noGroups: 'Keine Gruppen',
    optionsCommand: 'Zeilen gruppieren oder Spalten wählen…',
    colourRows: 'Zeilen färben…',
    summary: 'Zusammenfassung…',
    summaryOf: 'Zusammenfassung von { $column }',
    summaryHint: 'Sie steht in jeder Ansicht unter der Spalte und bei jeder Gruppe.',
    summaryName: `{ $summary ->
    [sum] Summe
    [average] Mittelwert
    [min] Minimum
    [max] Maximum
    [filled] Ausgefüllt
    [empty] Leer
   *[other] Keine
  }`,
    summaryShort: `{ $summary ->
    [average] Ø
    [min] Min.
    [max] Max.
    [filled] Gefüllt
   *[other] Leer
  }`,
    sum: `{ $leftOut ->
    [0] { $name }: { $sum }
    [one] { $name }: { $sum }, ohne 1 Wert, der keine Zahl ist
   *[other] { $name }: { $sum }, ohne { $leftOut } Werte, die keine Zahlen sind
  }`,
    number: '{ $count }',
    records: `{ $count ->
    [one] 1 Zeile
   *[other] { $count } Zeilen
  }`,

    changed: 'Geändert',
    save: 'Speichern',
    reset: 'Zurücksetzen',
    openView: 'Ansicht „{ $name }“ öffnen',
    saveAsView: 'Als neue Ansicht speichern…',
    saveView: 'Ansicht für alle speichern',
    resetView: 'Ansicht zurücksetzen',
    renameView: 'Ansicht umbenennen…',
    duplicateView: 'Ansicht duplizieren',
    deleteView: 'Ansicht löschen',
    newViewTitle: 'Neue Ansicht',
    renameViewTitle: 'Ansicht umbenennen',
    savedHintAlone: 'Die Ansicht wird ein Reiter dieser Tabelle.',
    sharedHint: 'Alle im Team sehen diese Ansicht.',
    name: 'Name',
    nameMissing: 'Eine Ansicht braucht einen Namen.',
    nameTooLong: 'Ein Name hat höchstens { $count } Zeichen.',
    nameTaken: 'Eine andere Ansicht hat diesen Namen.',
    viewsChanged: 'Ansichten geändert',
    viewSaved: 'Die Ansicht „{ $name }“ ist gespeichert.',
    viewDeleted: 'Die Ansicht „{ $name }“ ist gelöscht.',
    viewGone: 'Die Ansicht „{ $name }“ gibt es nicht mehr.',
    notSaved: 'Die Änderung wurde nicht gespeichert: { $reason }',
    filtersSuspended: `{ $count ->
    [one] Der Filter auf { $columns } ist aus, weil die Spalte gelöscht wurde oder eine andere Art hat.
   *[other] Die Filter auf { $columns } sind aus, weil die Spalten gelöscht wurden oder eine andere Art haben.
  }`,
    removeFromView: 'Aus der Ansicht entfernen',

    noChoiceColumn: 'Ein Board braucht eine Auswahlspalte',
    noChoiceText:
      'Jede Option wird zu einer Bahn. Dafür eignet sich eine neue Spalte oder eine, deren Art im Spaltenkopf auf Auswahl gestellt wird.',
    addChoiceColumn: 'Statusspalte hinzufügen',
    noDateColumn: 'Ein Kalender braucht eine Datumsspalte',
    noDateText:
      'Jede Zeile erscheint an ihrem Tag. Dafür eignet sich eine neue Spalte oder eine, deren Art im Spaltenkopf auf Datum gestellt wird.',
    addDateColumn: 'Datumsspalte hinzufügen',
    columnAdded: 'Die Spalte „{ $name }“ ist hinzugefügt.',
    statusColumn: 'Status',
    dateColumn: 'Datum',
    toDo: 'Offen',
    inProgress: 'In Arbeit',
    done: 'Erledigt',
  },
} satisfies Translation<typeof t>;
