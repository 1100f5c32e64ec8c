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
    repeat: 'Wiederholen',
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
    singleHint: 'Ein Datum bleibt unter Fällig, bis jemand es als erledigt markiert.',
    repeatHint: 'Wird ein Datum unter Fällig als erledigt markiert, rückt es auf den nächsten Termin.',
  },
} satisfies Translation<typeof t>;
