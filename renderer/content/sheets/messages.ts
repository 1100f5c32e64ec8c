import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('sheet-preview', {
  showAs: 'Show as',
  table: 'Table',
  text: 'Text',
  sheets: 'Sheets',
  hiddenSheet: '{ $name } (hidden)',
  cellsOf: 'Cells of { $title }',
  cellContent: 'Cell content',
  rowNumbers: 'Row',
  loading: 'Loading table…',
  loadingRows: 'Loading rows…',
  rows: `{ $count ->
    [one] { $count } row
   *[other] { $count } rows
  }`,
  firstRows: `{ $count ->
    [one] Showing only the first row.
   *[other] Showing only the first { $count } rows.
  }`,
  tooLong: 'To see the rest, open the file in a spreadsheet app.',
  empty: 'This sheet is empty',
  onlyDrawings: 'This sheet has only charts or images',
  noDrawings: 'The preview doesn’t show this sheet’s charts or images.',
  openForDrawings: 'To see them, open the file in a spreadsheet app.',
  failed: 'Couldn’t show this table',
  retry: 'Try again',
  copy: 'Copy',
  copied: 'Copied to clipboard',
  copiedLoaded: 'Copied the rows that have loaded so far.',
  copyFailed: 'Couldn’t copy the cells.',
  copyTooLarge: 'You can copy up to { $max } cells at a time. Select fewer cells.',
});
