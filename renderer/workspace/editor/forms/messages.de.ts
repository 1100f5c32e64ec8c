import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  formViews: {
    checklist: 'Checkliste',
    record: 'Felder',
    invalidInput: 'Speichern noch nicht möglich',
    invalidJson: 'Korrigieren Sie das JSON, um das Formular zu verwenden.',
    goToError: 'Zum Fehler',
    blankTitle: 'Noch kein Inhalt',
    blankText: 'Beginnen Sie mit einer Checkliste oder Feldern oder bearbeiten Sie den Quelltext.',
    removedByOther: 'Von einer anderen Person entfernt',

    noItems: 'Noch keine Punkte',
    progress: '{ $done } von { $count } erledigt',
    done: 'Erledigt',
    undone: 'Nicht erledigt',
    showDone: 'Erledigte anzeigen',
    hideDone: 'Erledigte ausblenden',
    clearDone: 'Erledigte entfernen',
    itemsRemoved: `{ $count ->
       [one] 1 Punkt entfernt
      *[other] { $count } Punkte entfernt
    }`,
    firstItem: 'Was ist zu tun?',
    addItem: 'Punkt hinzufügen',
    checklistHint: 'Drücken Sie die Eingabetaste für einen neuen Punkt oder fügen Sie eine ganze Liste ein.',
    otherFields: 'Weitere Felder',
    item: 'Punkt { $position }',
    emptyItem: 'Leerer Punkt',
    itemDone: 'Erledigt: { $item }',
    dragItem: 'Zum Verschieben ziehen (Alt+↑/↓)',
    removeItem: '{ $item } entfernen',
    removeItemTitle: 'Entfernen ({ $mod }+Umschalt+Rücktaste)',
    extraFields: 'weitere: { $names }',
    extraFieldsTitle:
      'Weitere Felder: { $names }. Sie lassen sich im Quelltext bearbeiten, den Sie über das Menü öffnen.',

    recordHint: 'Noch keine Felder. Fügen Sie eines hinzu, etwa „Zuständig“ oder „Raum“.',
    newField: 'Neues Feld',
    newFieldName: 'Name des neuen Felds',
    newFieldKind: 'Typ des neuen Felds',
    addColumn: 'Spalte hinzufügen',
    addField: 'Feld hinzufügen',
    fieldAdded: 'Feld { $name } hinzugefügt',
    fieldName: 'Feldname',
    fieldKind: 'Feldtyp für { $name }',
    removeField: 'Feld { $name } entfernen',
    removeFieldTitle: 'Feld entfernen',
    fieldRemoved: 'Feld { $name } entfernt',
    emptyField: 'Wählen Sie einen Typ, um einen Wert einzugeben.',
    calendar: 'Kalender',
    chooseDay: 'Datum für { $name } auswählen',
    inputLost: '„{ $input }“ konnte nicht gespeichert werden, weil das Feld { $name } entfernt wurde.',

    misfit: '{ $reason }. Der ursprüngliche Wert bleibt erhalten.',
    misfitValue: '{ $reason }: { $value }. Der ursprüngliche Wert bleibt erhalten.',
    choose: 'Auswählen…',
    openLinked: '{ $name } öffnen',
    linkGone: 'Die verknüpfte Zeile wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    linkNotSet:
      'Die Verknüpfung in { $column } konnte nicht gesetzt werden, weil die Zeile geschlossen oder geändert wurde.',
    bodyLabel: 'Seitentext',
    bodyNotDeclared: 'Die Spalte „Seitentext“ konnte nicht hinzugefügt werden. { $reason }',
    noValue: 'Leer',
    fileCount: '{ $count } Dateien',
    fileGone: '{ $name } wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    takeOne: '{ $name } um 1 verringern',
    addOne: '{ $name } um 1 erhöhen',
    amount: 'Menge',
    amountFor: 'Menge, die von { $name } entnommen oder hinzugefügt wird',
    take: 'Entnehmen',
    add: 'Hinzufügen',
    amountInvalid: 'Geben Sie eine Menge größer als 0 ein.',
    stocktakingHint: 'Drücken Sie die Eingabetaste, um den Bestand auf diese Zahl zu setzen.',
    countIs: '{ $name }: { $count }',
    countUnsaved: 'Der Bestand konnte nicht geändert werden, weil sich die Zeile gerade nicht speichern lässt.',
    countFailed: '{ $name } wurde vielleicht nicht geändert. { $reason }',
    movements: 'Bestandsänderungen',
    took: '{ $who } hat { $amount } entnommen',
    added: '{ $who } hat { $amount } hinzugefügt',
    moreMovements: 'Ältere anzeigen',
    sourceShown: 'Sie sehen den Quelltext.',
    backToForm: `{ $form ->
    [checklist] Zurück zur Checkliste
    [record] Zurück zu den Feldern
   *[none] Zurück zum Formular
  }`,
    source: 'Quelltext',
  },
} satisfies Translation<typeof t>;
