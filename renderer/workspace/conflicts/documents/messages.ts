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
  previews: 'Previews',
  textOf: 'File text: { $label }',
});
