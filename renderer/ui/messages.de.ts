import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  ui: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    currency: 'Währung',

    opening: 'Wird geladen',
    loadFailed: 'Diese Ansicht konnte nicht geladen werden',
    loadFailedHint: 'Ringleaf wurde möglicherweise aktualisiert. Schließen Sie das Fenster und öffnen Sie es erneut.',

    sixWords: 'Wörter:',

    peopleHere: `{ $count ->
      [one] { $names } sieht sich das gerade an
     *[other] { $names } sehen sich das gerade an
    }`,

    pictureUnreadable: 'Das Bild konnte nicht gelesen werden.',

    qrFileTooLarge: 'Diese Datei ist zu groß. Wählen Sie ein kleineres Bild.',
    qrWrongFormat: 'Wählen Sie ein PNG- oder JPEG-Bild.',
    qrTooManyPixels: 'Dieses Bild ist zu groß. Schneiden Sie es auf den QR-Code zu.',

    qrNotFound: 'Kein QR-Code gefunden. Der Code muss vollständig, gerade und scharf zu sehen sein.',
    pictureDamaged: 'Dieses Bild ist beschädigt.',
    picturesUnsupported: 'Dieser Browser kann keine Bilder lesen.',

    bytes: '{ $size } B',
    kilobytes: '{ $size } KB',
    megabytes: '{ $size } MB',
    gigabytes: '{ $size } GB',

    unknownTime: 'Zeit unbekannt',
    justNow: 'gerade eben',
    minutesAgo: 'vor { $count } Min.',
    hoursAgo: 'vor { $count } Std.',
    daysAgo: `{ $count ->
      [one] gestern
     *[other] vor { $count } Tagen
    }`,
    weeksAgo: `{ $count ->
      [one] letzte Woche
     *[other] vor { $count } Wo.
    }`,
    monthsAgo: `{ $count ->
      [one] letzten Monat
     *[other] vor { $count } Mon.
    }`,
    yearsAgo: `{ $count ->
      [one] letztes Jahr
     *[other] vor { $count } Jahren
    }`,
    inMinutes: 'in { $count } Min.',
    inHours: 'in { $count } Std.',
    inDays: `{ $count ->
      [one] morgen
     *[other] in { $count } Tagen
    }`,
    inWeeks: `{ $count ->
      [one] nächste Woche
     *[other] in { $count } Wo.
    }`,
    inMonths: `{ $count ->
      [one] nächsten Monat
     *[other] in { $count } Mon.
    }`,
    inYears: `{ $count ->
      [one] nächstes Jahr
     *[other] in { $count } Jahren
    }`,
    underASecond: 'unter 1 s',
    seconds: '{ $count } s',
    minutes: '{ $count } Min.',
    hours: '{ $count } Std.',
    days: '{ $count } Tg.',
    atTime: 'um { $time }',
    onDay: 'am { $day }',
    keyCap: `{ $key ->
      [Ctrl] Strg
      [Shift] Umschalt
      [Del] Entf
      [Home] Pos1
      [End] Ende
      [PgUp] Bild↑
      [PgDn] Bild↓
      [Space] Leertaste
      [Backspace] Rücktaste
     *[other] { $key }
    }`,
  },
} satisfies Translation<typeof t>;
