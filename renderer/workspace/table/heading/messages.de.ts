import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableHeading: {
    add: 'Spalte hinzufügen',
    menu: 'Menü von { $column }',
    menuTitle: 'Spaltenmenü (Alt+M)',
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
    restoreColumns: 'Ausgeblendete oder gelöschte Spalten zeigen…',
    delete: 'Spalte löschen…',

    added: 'Spalte „{ $column }“ hinzugefügt.',
    edited: 'Spalte „{ $column }“ geändert.',
    renamed: '„{ $before }“ in „{ $column }“ umbenannt.',
    titled: 'Die Zeilen erhalten ihre Titel aus „{ $column }“.',
    untitled: 'Die Zeilen zeigen wieder ihre eigenen Namen.',
    choicesRenamed: `{ $count ->
       [one] Auswahlwert „{ $from }“ in „{ $to }“ umbenannt.
      *[other] { $count } Auswahlwerte umbenannt.
    }`,
    renameStopped: 'Das Umbenennen wurde angehalten.',
    rowsNotRenamed: 'In einigen Zeilen steht noch der vorige Name: { $reason }',
    moved: 'Spalte „{ $column }“ verschoben.',
    hidden: 'Die Spalte „{ $column }“ ist für alle ausgeblendet.',
    hiddenInView: 'Die Spalte „{ $column }“ ist in dieser Ansicht ausgeblendet.',
    deleted: 'Spalte „{ $column }“ gelöscht.',
    restored: 'Die Spalte „{ $column }“ wird wieder angezeigt.',
    undone: 'Die Änderung der Spalte ist zurückgenommen.',
    changedSince: 'Die Spalte wurde inzwischen geändert und bleibt deshalb so.',
    changeFailed: 'Die Spalte konnte nicht geändert werden: { $reason }',

    close: 'Schließen',
    save: 'Speichern',
    addColumn: 'Spalte hinzufügen',
    editTitle: '„{ $column }“ bearbeiten',
    renameTitle: '„{ $column }“ umbenennen',
    label: 'Name der Spalte',
    labelMissing: 'Geben Sie der Spalte einen Namen.',
    labelTaken: 'Es gibt bereits eine Spalte „{ $column }“.',
    fieldName: 'Für Programme heißt das Feld weiterhin „{ $field }“.',
    kind: 'Art',
    aboutText: 'Beliebiger Text, etwa ein Name, eine Notiz oder eine Seriennummer.',
    aboutNumber: 'Ein Messwert oder eine andere Zahl, die man eintippt.',
    aboutMoney: 'Ein Betrag in einer Währung, etwa ein Preis.',
    aboutCount: 'Ein Bestand mit − und +. Getrennt gemachte Änderungen zählen alle.',
    aboutDate: 'Ein Tag, auf Wunsch mit Erinnerung.',
    aboutBoolean: 'Ein Kästchen zum Abhaken.',
    aboutChoice: 'Ein Wert aus einer Liste, etwa ein Status.',
    aboutChoices: 'Beliebig viele Werte aus einer Liste, etwa Schlagwörter.',
    aboutPerson: 'Jemand aus dem Team.',
    aboutLink: 'Eine Zeile in diesem oder einem anderen Ordner. Der Verweis übersteht Umbenennen.',
    aboutFile: 'Ein Foto, eine Anleitung oder eine andere Datei.',
    aboutFormula: 'Aus anderen Spalten berechnet, wie in einer Tabellenkalkulation.',
    decimals: 'Nachkommastellen',
    automatic: 'Automatisch',
    linkedFolder: 'Ordner der verknüpften Zeilen',
    choices: 'Auswahlwerte',
    newChoice: 'Neuer Auswahlwert',
    addChoice: 'Auswahlwert hinzufügen',
    choiceName: 'Auswahlwert { $place }',
    choiceMissing: 'Geben Sie jedem Auswahlwert einen Namen, oder entfernen Sie ihn.',
    choiceReserved:
      '„{ $name }“ bleibt ein Name des Auswahlwerts „{ $choice }“, weil ältere Zeilen ihn noch enthalten können. Wählen Sie einen anderen Namen.',
    choiceTaken: 'Es gibt schon einen Auswahlwert „{ $name }“.',
    renameHint: `{ $count ->
       [0] Ansichten, Formeln und Erinnerungen folgen dem neuen Namen.
       [one] 1 Zeile erhält den neuen Namen. Ansichten, Formeln und Erinnerungen folgen.
      *[other] { $count } Zeilen erhalten den neuen Namen. Ansichten, Formeln und Erinnerungen folgen.
    }`,
    choiceUp: '{ $name } nach oben verschieben',
    choiceDown: '{ $name } nach unten verschieben',
    choiceRemove: '{ $name } entfernen',
    tooManyValues:
      'Die Spalte hat { $count } verschiedene Werte. Nur bis zu { $max } werden als Auswahlwerte vorgeschlagen.',

    stillLoading: 'Die Zeilen werden noch gelesen…',
    misfits: `{ $count ->
       [one] 1 Wert passt nicht zu dieser Art. Er bleibt erhalten und wird markiert.
      *[other] { $count } Werte passen nicht zu dieser Art. Sie bleiben erhalten und werden markiert.
    }`,
    convert: `{ $count ->
       [one] Den 1 Wert umwandeln, bei dem das eindeutig geht. Zuerst kommt eine Vorschau.
      *[other] Die { $count } umwandeln, bei denen das eindeutig geht. Zuerst kommt eine Vorschau.
    }`,
    convertTitle: 'Werte von „{ $column }“ umwandeln',
    valuesCovered: `{ $count ->
       [one] 1 gespeicherter Wert bleibt in der Zeile, die Tabelle zeigt aber das Ergebnis der Formel.
      *[other] { $count } gespeicherte Werte bleiben in den Zeilen, die Tabelle zeigt aber die Ergebnisse der Formel.
    }`,

    deleteTitle: '„{ $column }“ löschen?',
    deleteText:
      'Die Spalte verschwindet für alle aus Tabelle, Formularen und exportierten Tabellendateien. Ihre Werte bleiben in den Zeilen, sodass Sie sie zurückholen können.',
    clearValues: `{ $count ->
       [one] Auch ihren 1 Wert aus der Zeile entfernen
      *[other] Auch ihre { $count } Werte aus den Zeilen entfernen
    }`,
    deleteColumn: 'Spalte löschen',
    clearTitle: 'Werte von „{ $column }“ entfernen',
    restoreTitle: 'Ausgeblendete und gelöschte Spalten',
    isHidden: 'ausgeblendet',
    isDeleted: 'gelöscht',
    show: 'Zeigen',
    showColumn: '{ $column } zeigen',
  },
} satisfies Translation<typeof t>;
