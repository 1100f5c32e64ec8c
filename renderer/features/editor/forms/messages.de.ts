import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  formViews: {
    showAs: 'Anzeigen als',
    form: 'Formular',
    checklist: 'Checkliste',
    record: 'Eintrag',
    source: 'Quelltext',
    invalidInput: 'Noch nicht speicherbar',
    invalidJson: 'Das Formular erscheint wieder, sobald dies gültiges JSON ist.',
    goToError: 'Zur Stelle',
    blankTitle: 'Hier steht noch nichts',
    blankText: 'Beginnen Sie mit einer Checkliste oder mit Feldern, oder schreiben Sie den Quelltext selbst.',
    removedByOther: 'Jemand hat dies entfernt.',

    noItems: 'Noch nichts zu tun',
    progress: '{ $done } von { $count } erledigt',
    done: 'Erledigt',
    undone: 'Wieder offen',
    showDone: 'Erledigte zeigen',
    hideDone: 'Erledigte ausblenden',
    clearDone: 'Erledigte entfernen',
    itemsRemoved: `{ $count ->
       [one] 1 Punkt entfernt
      *[other] { $count } Punkte entfernt
    }`,
    firstItem: 'Was ist zu tun?',
    addItem: 'Punkt hinzufügen',
    checklistHint: 'Die Eingabetaste beginnt den nächsten Punkt. Aus einer eingefügten Liste wird je Zeile ein Punkt.',
    otherFields: 'Weitere Felder',
    item: 'Punkt { $position }',
    emptyItem: 'Leerer Punkt',
    itemDone: 'Erledigt: { $item }',
    dragItem: 'Ziehen oder Alt ↑ ↓',
    removeItem: 'Entfernen: { $item }',
    removeItemTitle: 'Entfernen (Strg Umschalt Rücktaste)',
    extraFields: 'weitere: { $names }',
    extraFieldsTitle: 'Außerdem bei diesem Punkt gespeichert: { $names }. Das lässt sich im Quelltext bearbeiten.',

    recordHint: 'Noch keine Felder. Geben Sie dem ersten einen Namen, etwa „Zuständig“ oder „Raum“.',
    newField: 'Neues Feld',
    newFieldName: 'Name des neuen Felds',
    newFieldKind: 'Art des neuen Felds',
    addField: 'Feld hinzufügen',
    fieldAdded: 'Feld { $name } hinzugefügt',
    fieldName: 'Name des Felds',
    fieldKind: 'Art von { $name }',
    removeField: 'Feld { $name } entfernen',
    removeFieldTitle: 'Feld entfernen',
    fieldRemoved: 'Feld { $name } entfernt',
    emptyField: 'Leer. Wählen Sie eine Art, um es auszufüllen.',
    calendar: 'Kalender',
    chooseDay: 'Tag für { $name } wählen',
    inputLost: '„{ $input }“ wurde für { $name } eingegeben, aber nicht gespeichert: Das Feld gibt es nicht mehr.',
  },
} satisfies Translation<typeof t>;
