import type { Translation } from '../i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  fields: {
    kindText: 'Text',
    kindNumber: 'Zahl',
    kindBoolean: 'Ja oder nein',
    kindDate: 'Datum',
    kindJson: 'JSON',
    kindEmpty: 'Leer',
    kindMoney: 'Geldbetrag',
    kindCount: 'Bestand',
    kindChoice: 'Auswahl',
    kindChoices: 'Mehrfache Auswahl',
    kindPerson: 'Person',
    kindLink: 'Link zu einem Eintrag',
    kindFile: 'Datei',
    kindFormula: 'Formel',

    notText: 'Kein Text',
    notNumber: 'Keine Zahl',
    notAmount: 'Kein Betrag',
    notAmountIn: 'Kein Betrag in { $currency }',
    notDate: 'Kein Datum',
    notBoolean: 'Weder ja noch nein',
    notChoice: 'Steht nicht zur Auswahl',
    notChoices: 'Keine Liste aus der Auswahl',
    notPerson: 'Kein Name',
    notLink: 'Kein Link zu einem Eintrag',
    notFile: 'Keine Datei',

    yes: 'Ja',
    no: 'Nein',
    typedYes: 'ja',
    typedNo: 'nein',

    booleanInvalid: 'Schreiben Sie ja oder nein.',
    dateInvalid: 'Schreiben Sie Jahr, Monat und Tag wie in 2026-12-01, oder wählen Sie den Tag im Kalender.',
    numberMissing: 'Schreiben Sie eine Zahl, oder wählen Sie eine andere Art.',
    numberComma: 'Schreiben Sie einen Punkt statt des Kommas: 1.5.',
    numberInvalid: 'Das ist keine Zahl. Schreiben Sie etwa 12, -0.5 oder 2e3.',
    valueInvalid: 'Dieser Wert passt nicht zur Art des Felds.',
    nameMissing: 'Geben Sie dem Feld einen Namen.',
    nameTaken: 'Ein anderes Feld hat schon diesen Namen.',
  },
} satisfies Translation<typeof t>;
