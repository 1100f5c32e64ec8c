import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tabular', {
  row: 'Row { $number }',
  rows: 'Rows { $first }–{ $last }',
  newRows: `{ $count ->
    [one] New row
   *[other] New rows
  }`,
  column: 'Column { $number }',
  columns: 'Columns',
  spelling: 'Format',
  separator: `{ $name ->
    [comma] Commas
    [semicolon] Semicolons
    [tab] Tabs
   *[other] Separated by { $separator }
  }`,
  whySpelling:
    'The versions write the same values differently. Choose a format for the merged file. Everyone’s edits are kept.',
  whyRuns: 'The versions add some of the same entries to this list. Check which entries belong together.',
  whyHeader: 'The header row changed. Check that it fits everyone’s rows.',
  whyColumns: 'The columns changed, so the rows can’t be merged. Choose one version of the entire file.',
  whyEncodings:
    'The versions use different text encodings, so merging them could garble letters such as é and ü. Choose one version, or keep them all.',
  whySize: 'CSV and JSON files over 1 MiB can’t be merged. Choose one version, or keep them all.',
  unclosedQuote: 'A cell is missing its closing quote (").',
});
