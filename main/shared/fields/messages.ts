import { translator } from '../i18n/translator.ts';

export const t = translator('fields', {
  kindText: 'Text',
  kindNumber: 'Number',
  kindBoolean: 'Yes or no',
  kindDate: 'Date',
  kindJson: 'JSON',
  kindEmpty: 'Empty',

  yes: 'Yes',
  no: 'No',
  // A table cell accepts these words, and their first letters, as input. They must be lowercase.
  typedYes: 'yes',
  typedNo: 'no',

  booleanInvalid: 'Write yes or no.',
  dateInvalid: 'Write year, month and day, as 2026-12-01, or choose the day in the calendar.',
  numberMissing: 'Write a number, or choose another kind.',
  numberComma: 'Write a point for the decimals: 1.5.',
  numberInvalid: 'This is no number: write 12, -0.5 or 2e3.',
  valueInvalid: 'This value does not fit the kind of the field.',
  nameMissing: 'Give the field a name.',
  nameTaken: 'Another field has this name.',
});
