import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('documents', {
  reading: 'Loading files…',
  differences: `{ $count ->
    [0] No text differences
    [one] { $count } text difference
   *[other] { $count } text differences
  }`,
  onlyText: 'Images, formatting and formulas aren’t compared.',
  cut: 'Only the first { $size } of text are shown and compared.',
  after: 'After “{ $text }”',
  nothing: 'No text',
  more: 'Show more differences',
  noText: 'Couldn’t read any text ({ $label }). The file may be scanned, protected or damaged.',
  notRead: 'Couldn’t read the file ({ $label }). { $reason }',
  tryAgain: 'Try again',
  question: 'Which version do you want to keep?',
  keep: 'Keep',
  keepOriginal: 'Keep the original',
  keepAll: `{ $count ->
    [2] Keep both
   *[other] Keep all
  }`,
  keepAllText: 'Each version is saved as a separate file.',
  original: 'Original',
  image: 'Image: { $label }',
  imageFailed: 'Couldn’t load the preview.',
  textOf: 'File text: { $label }',
});
