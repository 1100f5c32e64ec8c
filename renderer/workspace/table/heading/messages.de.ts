import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableHeading: {
    add: 'Spalte hinzufügen',
    menu: 'Optionen für { $column }',
    menuTitle: 'Spaltenoptionen (Alt+M)',
    edit: 'Spalte bearbeiten…',
    commandEdit: 'Diese Spalte bearbeiten',
    rename: 'Umbenennen…',
    useAsTitle: 'Als Titel verwenden',
    stopTitle: 'Nicht mehr als Titel verwenden',
    sortUp: 'Aufsteigend sortieren',
    sortDown: 'Absteigend sortieren',
    group: 'Nach dieser Spalte gruppieren',
    ungroup: 'Gruppierung aufheben',
    insertLeft: 'Spalte links einfügen…',
    insertRight: 'Spalte rechts einfügen…',
    moveLeft: 'Nach links verschieben',
    moveRight: 'Nach rechts verschieben',
    hide: 'Ausblenden',
    restoreColumns: 'Ausgeblendete oder gelöschte Spalten anzeigen…',
    delete: 'Spalte löschen…',

    added: 'Spalte „{ $column }“ hinzugefügt.',
    edited: 'Spalte „{ $column }“ geändert.',
    renamed: '„{ $before }“ in „{ $column }“ umbenannt.',
    titled: '„{ $column }“ ist jetzt die Titelspalte.',
    untitled: 'Die Zeilen verwenden wieder ihre eigenen Namen als Titel.',
    choicesRenamed: `{ $count ->
      [one] Option „{ $from }“ in „{ $to }“ umbenannt.
     *[other] { $count } Optionen umbenannt.
    }`,
    renameStopped: 'Umbenennen angehalten.',
    rowsNotRenamed: 'Einige Zeilen verwenden noch den alten Namen. { $reason }',
    moved: 'Spalte „{ $column }“ verschoben.',
    hidden: 'Spalte „{ $column }“ für alle ausgeblendet.',
    hiddenInView: 'Spalte „{ $column }“ in dieser Ansicht ausgeblendet.',
    deleted: 'Spalte „{ $column }“ gelöscht.',
    restored: 'Die Spalte „{ $column }“ wird wieder angezeigt.',
    undone: 'Spaltenänderung rückgängig gemacht.',
    changedSince: 'Rückgängig machen ist nicht möglich, da die Spalte inzwischen geändert wurde.',
    changeFailed: 'Die Spalte konnte nicht geändert werden. { $reason }',

    close: 'Schließen',
    save: 'Speichern',
    addColumn: 'Spalte hinzufügen',
    editTitle: '„{ $column }“ bearbeiten',
    renameTitle: '„{ $column }“ umbenennen',
    label: 'Spaltenname',
    labelMissing: 'Geben Sie einen Spaltennamen ein.',
    labelTaken: 'Es gibt bereits eine Spalte „{ $column }“.',
    fieldName: 'In der API heißt das Feld weiterhin „{ $field }“.',
    kind: 'Typ',
    decimals: 'Nachkommastellen',
    automatic: 'Automatisch',
    multipleFiles: 'Mehrere Dateien erlauben',
    multiplePeople: 'Mehrere Personen erlauben',
    linkedFolder: 'Verknüpfte Tabelle',
    choices: 'Optionen',
    newChoice: 'Neue Option',
    addChoice: 'Option hinzufügen',
    choiceName: 'Option { $place }',
    choiceMissing: 'Geben Sie jeder Option einen Namen oder entfernen Sie leere Optionen.',
    choiceReserved:
      '„{ $name }“ ist ein früherer Name von „{ $choice }“, den ältere Zeilen noch verwenden können. Geben Sie einen anderen Namen ein.',
    choiceTaken: 'Es gibt bereits eine Option „{ $name }“.',
    renameHint: `{ $count ->
      [0] Ansichten, Formeln und Erinnerungen übernehmen den neuen Namen.
      [one] { $count } Zeile sowie Ansichten, Formeln und Erinnerungen werden aktualisiert.
     *[other] { $count } Zeilen sowie Ansichten, Formeln und Erinnerungen werden aktualisiert.
    }`,
    choiceUp: '{ $name } nach oben verschieben',
    choiceDown: '{ $name } nach unten verschieben',
    choiceRemove: '{ $name } entfernen',
    tooManyValues:
      'Diese Spalte hat { $count } verschiedene Werte. Optionen werden nur bei bis zu { $max } Werten vorgeschlagen.',

    stillLoading: 'Zeilen werden geladen…',
    misfits: `{ $count ->
      [one] { $count } Wert passt nicht zu diesem Typ. Er bleibt erhalten und wird markiert.
     *[other] { $count } Werte passen nicht zu diesem Typ. Sie bleiben erhalten und werden markiert.
    }`,
    convert: `{ $count ->
      [one] { $count } kompatiblen Wert umwandeln (mit Vorschau)
     *[other] { $count } kompatible Werte umwandeln (mit Vorschau)
    }`,
    convertTitle: 'Werte in „{ $column }“ umwandeln',
    valuesCovered: `{ $count ->
       [one] 1 gespeicherter Wert bleibt in der Zeile, die Tabelle zeigt aber das Ergebnis der Formel.
      *[other] { $count } gespeicherte Werte bleiben in den Zeilen, die Tabelle zeigt aber die Ergebnisse der Formel.
    }`,

    deleteTitle: '„{ $column }“ löschen?',
    deleteText:
      'Die Spalte wird für alle aus der Tabelle, aus Formularen und aus exportierten Tabellendateien entfernt. Ihre Werte bleiben erhalten, sodass Sie sie wiederherstellen können.',
    clearValues: `{ $count ->
      [one] Auch { $count } Wert dieser Spalte entfernen
     *[other] Auch { $count } Werte dieser Spalte entfernen
    }`,
    deleteColumn: 'Spalte löschen',
    clearTitle: 'Werte in „{ $column }“ entfernen',
    restoreTitle: 'Ausgeblendete und gelöschte Spalten',
    isHidden: 'Ausgeblendet',
    isDeleted: 'Gelöscht',
    show: 'Einblenden',
    showColumn: '{ $column } einblenden',
  },
} satisfies Translation<typeof t>;
