import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableColours: {
    title: 'Zeilenfarben',
    hint: 'In dieser Ansicht erhält eine Zeile Farbe und Beschriftung der ersten Regel, die auf sie zutrifft.',
    save: 'Speichern',
    add: 'Regel hinzufügen',
    newRule: 'Neue Regel',
    moveUp: '„{ $name }“ nach oben verschieben',
    remove: '„{ $name }“ entfernen',
    matches: `{ $count ->
    [one] 1 Zeile
   *[other] { $count } Zeilen
  }`,
    name: 'Beschriftung',
    nameMissing: 'Geben Sie eine Beschriftung für die Farbe ein, etwa „Knapp“.',
    conditionMissing: 'Vervollständigen Sie die Bedingung dieser Regel.',
    colour: 'Farbe',
    red: 'Rot',
    amber: 'Gelb',
    green: 'Grün',
    blue: 'Blau',
    grey: 'Grau',
    when: 'Wenn',
    formula: 'Formel zutrifft',
    deletedColumn: 'Gelöschte Spalte',
    condition: 'Bedingung',
    oneOf: 'ist eines von…',
    between: 'liegt zwischen…',
    isEmpty: 'ist leer',
    isPast: 'liegt vor heute',
    isToday: 'ist heute',
    isSoon: 'liegt in den nächsten { $count } Tagen',
    isBelow: 'ist kleiner als { $column }',
    isAbove: 'ist größer als { $column }',
  },
} satisfies Translation<typeof t>;
