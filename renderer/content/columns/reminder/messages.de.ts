import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  reminderFields: {
    remind: 'Erinnerung senden',
    who: 'Empfänger',
    everybody: 'Alle',
    personIn: 'Person in „{ $label }“',
    noPersonColumn: 'Um je Zeile eine andere Person zu erinnern, fügen Sie eine Spalte vom Typ Person hinzu.',
    daysBefore: 'Tage vorher',
    rows: 'Gilt für',
    allRows: 'Alle Zeilen',
    dependingOn: 'Abhängig von „{ $label }“',
    condition: 'Bedingung',
    unless: 'Nicht bei diesen Werten in „{ $label }“',
    onlyIf: 'Nur bei diesen Werten in „{ $label }“',
    ticked: 'Abgehakt',
    notTicked: 'Nicht abgehakt',
    interval: 'Intervall',
    sameInterval: 'Für alle Zeilen gleich',
    numberIn: 'Zahl in „{ $label }“',
    noNumberColumn: 'Für ein eigenes Intervall je Zeile fügen Sie eine Spalte vom Typ Zahl hinzu.',
    everyIfEmpty: 'Standardintervall',
    repeat: 'Wiederholen',
    fromDone: 'Ab Erledigungsdatum wiederholen',
    every: 'Abstand',
    unit: 'Einheit',
    day: `{ $count ->
      [one] Tag
     *[other] Tage
    }`,
    week: `{ $count ->
      [one] Woche
     *[other] Wochen
    }`,
    month: `{ $count ->
      [one] Monat
     *[other] Monate
    }`,
    year: `{ $count ->
      [one] Jahr
     *[other] Jahre
    }`,
    singleHint: 'Die Erinnerung bleibt im Posteingang, bis jemand sie als erledigt markiert.',
    repeatHint: 'Wird die Erinnerung im Posteingang als erledigt markiert, wird der nächste Termin eingetragen.',
  },
} satisfies Translation<typeof t>;
