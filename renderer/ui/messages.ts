import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('ui', {
  cancel: 'Cancel',
  close: 'Close',
  currency: 'Currency',

  opening: 'Loading',
  loadFailed: 'Couldn’t load this screen',
  loadFailedHint: 'Ringleaf may have been updated. Close this window and open it again.',

  sixWords: 'Words:',

  peopleHere: `{ $count ->
    [one] { $names } is viewing
   *[other] { $names } are viewing
  }`,

  pictureUnreadable: 'Couldn’t read the image.',

  qrFileTooLarge: 'This file is too large. Choose a smaller image.',
  qrWrongFormat: 'Choose a PNG or JPEG image.',
  qrTooManyPixels: 'This image is too large. Crop it to the QR code.',

  qrNotFound: 'No QR code found. Make sure the whole code is visible, straight and in focus.',
  pictureDamaged: 'This image is damaged.',
  picturesUnsupported: 'This browser can’t read images.',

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
    [one] last week
   *[other] { $count }w ago
  }`,
  monthsAgo: `{ $count ->
    [one] last month
   *[other] { $count }mo ago
  }`,
  yearsAgo: `{ $count ->
    [one] last year
   *[other] { $count }y ago
  }`,
  inMinutes: 'in { $count }m',
  inHours: 'in { $count }h',
  inDays: `{ $count ->
    [one] tomorrow
   *[other] in { $count }d
  }`,
  inWeeks: `{ $count ->
    [one] next week
   *[other] in { $count }w
  }`,
  inMonths: `{ $count ->
    [one] next month
   *[other] in { $count }mo
  }`,
  inYears: `{ $count ->
    [one] next year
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
