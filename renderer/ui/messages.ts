import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('ui', {
  cancel: 'Cancel',
  close: 'Close',
  currency: 'Currency',

  opening: 'Opening',
  loadFailed: 'This screen could not be loaded',
  loadFailedHint: 'Its files may have changed since the window was opened. Close the window and open it again.',

  sixWords: 'Words:',

  peopleHere: `{ $count ->
    [one] { $names } is here
   *[other] { $names } are here
  }`,

  pictureUnreadable: 'The picture cannot be read.',

  qrFileTooLarge: 'This file is too large for a picture of a QR code.',
  qrWrongFormat: 'This is no PNG or JPEG picture.',
  qrTooManyPixels: 'This picture has too many pixels. Cut out the QR code.',

  qrNotFound: 'No QR code was found in this picture. Take all of it in, straight and sharp.',
  pictureDamaged: 'This picture is damaged.',
  picturesUnsupported: 'This window cannot read pictures.',

  bytes: '{ $size } B',
  kilobytes: '{ $size } KB',
  megabytes: '{ $size } MB',
  gigabytes: '{ $size } GB',

  unknownTime: 'unknown time',
  justNow: 'just now',
  minutesAgo: '{ $count }m ago',
  hoursAgo: '{ $count }h ago',
  daysAgo: `{ $count ->
    [one] yesterday
   *[other] { $count }d ago
  }`,
  weeksAgo: `{ $count ->
    [one] last wk.
   *[other] { $count }w ago
  }`,
  monthsAgo: `{ $count ->
    [one] last mo.
   *[other] { $count }mo ago
  }`,
  yearsAgo: `{ $count ->
    [one] last yr.
   *[other] { $count }y ago
  }`,
  inMinutes: 'in { $count }m',
  inHours: 'in { $count }h',
  inDays: `{ $count ->
    [one] tomorrow
   *[other] in { $count }d
  }`,
  inWeeks: `{ $count ->
    [one] next wk.
   *[other] in { $count }w
  }`,
  inMonths: `{ $count ->
    [one] next mo.
   *[other] in { $count }mo
  }`,
  inYears: `{ $count ->
    [one] next yr.
   *[other] in { $count }y
  }`,
  underASecond: 'under 1 s',
  seconds: '{ $count } s',
  minutes: '{ $count } min',
  hours: '{ $count } h',
  days: '{ $count } d',
  atTime: 'at { $time }',
  onDay: 'on { $day }',
  keyCap: `{ $key ->
    [Ctrl] Ctrl
    [Shift] Shift
    [Del] Del
    [Home] Home
    [End] End
    [PgUp] PgUp
    [PgDn] PgDn
    [Space] Space
    [Backspace] Backspace
   *[other] { $key }
  }`,
});
