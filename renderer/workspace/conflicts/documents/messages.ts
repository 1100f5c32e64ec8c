import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('documents', {
  reading: 'Reading the files…',
  differences: `{ $count ->
    [0] No differences in the text
    [one] One difference in the text
   *[other] { $count } differences in the text
  }`,
  onlyText: 'Pictures, formatting and formulas are not compared.',
  cut: 'Only the first { $size } of text are shown and compared.',
  after: 'After “{ $text }”',
  nothing: 'nothing here',
  more: 'Show more differences',
  noText: '{ $label }: no text could be read. The file may be a scan, protected or damaged.',
  notRead: '{ $label }: the file could not be read. { $reason }',
  tryAgain: 'Try again',
  previews: 'Previews',
  textOf: 'Text of the file: { $label }',
});
