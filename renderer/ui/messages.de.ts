import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  ui: {
    cancel: 'Abbrechen',
    close: 'Schließen',
    currency: 'Währung',

    opening: 'Wird geöffnet',
    loadFailed: 'Diese Ansicht konnte nicht geladen werden',
    loadFailedHint:
      'Ihre Dateien haben sich vielleicht seit dem Öffnen des Fensters geändert. Schließen Sie das Fenster und öffnen Sie es erneut.',

    sixWords: 'Wörter:',

    peopleHere: `{ $count ->
      [one] { $names } ist hier
     *[other] { $names } sind hier
    }`,

    pictureUnreadable: 'Das Bild lässt sich nicht lesen.',

    qrFileTooLarge: 'Diese Datei ist zu groß für ein Bild eines QR-Codes.',
    qrWrongFormat: 'Das ist kein PNG- oder JPEG-Bild.',
    qrTooManyPixels: 'Dieses Bild hat zu viele Pixel. Schneiden Sie den QR-Code aus.',

    qrNotFound: 'In diesem Bild wurde kein QR-Code gefunden. Nehmen Sie ihn vollständig, gerade und scharf auf.',
    pictureDamaged: 'Dieses Bild ist beschädigt.',
    picturesUnsupported: 'Dieses Fenster kann keine Bilder lesen.',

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
