import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableViews: {
    view: 'Ansicht',
    views: 'Ansichten',
    all: 'Alle',
    options: 'Ansichtsoptionen',
    viewMenu: 'Aktionen für die Ansicht',
    layout: 'Darstellung',
    table: 'Tabelle',
    board: 'Board',
    calendar: 'Kalender',
    showAs: `{ $layout ->
    [board] Als Board anzeigen
    [calendar] Als Kalender anzeigen
   *[table] Als Tabelle anzeigen
  }`,
    columns: 'Spalten',
    onCards: 'Felder auf Karten',
    lanesBy: 'Gruppieren nach',
    daysBy: 'Datumsspalte',

    groupBy: 'Gruppieren nach',
    noGroups: 'Keine',
    optionsCommand: 'Zeilen gruppieren oder Spalten wählen…',
    colourRows: 'Zeilenfarben…',
    summary: 'Zusammenfassung…',
    summaryOf: 'Zusammenfassung von { $column }',
    summaryHint: 'Wird in jeder Ansicht unter der Spalte und für jede Gruppe angezeigt.',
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

    filter: 'Filter',
    filterBy: 'Filtern nach',
    changed: 'Nicht gespeichert',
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
    savedHintAlone: 'Die Ansicht erscheint als Tab in dieser Tabelle.',
    sharedHint: 'Alle im Team sehen diese Ansicht.',
    name: 'Name',
    nameMissing: 'Geben Sie einen Namen für die Ansicht ein.',
    nameTooLong: 'Verwenden Sie höchstens { $count } Zeichen.',
    nameTaken: 'Es gibt bereits eine Ansicht mit diesem Namen.',
    viewsChanged: 'Ansichten geändert',
    viewSaved: 'Ansicht „{ $name }“ gespeichert.',
    viewDeleted: 'Ansicht „{ $name }“ gelöscht.',
    viewGone: 'Die Ansicht „{ $name }“ gibt es nicht mehr.',
    notSaved: 'Die Änderung konnte nicht gespeichert werden. { $reason }',
    filtersSuspended: `{ $count ->
      [one] Der Filter für { $columns } ist deaktiviert, da die Spalte gelöscht wurde oder einen anderen Typ hat.
     *[other] Die Filter für { $columns } sind deaktiviert, da die Spalten gelöscht wurden oder einen anderen Typ haben.
    }`,
    removeFromView: 'Aus Ansicht entfernen',

    noChoiceColumn: 'Ein Board braucht eine Auswahlspalte',
    noChoiceText:
      'Jede Option wird zu einer Bahn. Fügen Sie eine Spalte hinzu oder ändern Sie im Spaltenkopf den Typ in „Auswahl“.',
    addChoiceColumn: 'Statusspalte hinzufügen',
    noDateColumn: 'Ein Kalender braucht eine Datumsspalte',
    noDateText:
      'Jede Zeile erscheint an ihrem Datum. Fügen Sie eine Spalte hinzu oder ändern Sie im Spaltenkopf den Typ in „Datum“.',
    addDateColumn: 'Datumsspalte hinzufügen',
    columnAdded: 'Spalte „{ $name }“ hinzugefügt.',
    statusColumn: 'Status',
    dateColumn: 'Datum',
    toDo: 'Offen',
    inProgress: 'In Arbeit',
    done: 'Erledigt',
  },
} satisfies Translation<typeof t>;
