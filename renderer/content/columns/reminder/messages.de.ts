import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  reminderFields: {
    remind: 'An dieses Datum erinnern',
    who: 'Wer erinnert wird',
    everybody: 'Alle',
    personIn: 'Die Person in „{ $label }“',
    noPersonColumn: 'Um je Zeile eine Person zu erinnern, fügen Sie eine Spalte der Art Person hinzu.',
    daysBefore: 'Tage vorher',
    rows: 'Welche Zeilen',
    allRows: 'Alle Zeilen',
    dependingOn: 'Abhängig von „{ $label }“',
    condition: 'Bedingung',
    unless: 'Nicht bei diesen Werten in „{ $label }“',
    onlyIf: 'Nur bei diesen Werten in „{ $label }“',
    ticked: 'Angehakt',
    notTicked: 'Nicht angehakt',
    interval: 'Intervall',
    sameInterval: 'Für alle Zeilen gleich',
    numberIn: 'Die Zahl in „{ $label }“',
    noNumberColumn: 'Für ein eigenes Intervall je Zeile fügen Sie eine Spalte der Art Zahl hinzu.',
    everyIfEmpty: 'Abstand, wenn leer',
    repeat: 'Wiederholen',
    fromDone: 'Ab dem Tag der Erledigung zählen',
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
    singleHint: 'Ein Datum bleibt im Eingang, bis jemand es als erledigt markiert.',
    repeatHint: 'Wird ein Datum im Eingang als erledigt markiert, rückt es auf den nächsten Termin.',
  },
} satisfies Translation<typeof t>;
