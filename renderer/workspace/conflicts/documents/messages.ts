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
  changes: `{ $count ->
    [0] No changes to values or formulas
    [one] { $count } change
   *[other] { $count } changes
  }`,
  results: `{ $count ->
    [one] { $count } recalculated result
   *[other] { $count } recalculated results
  }`,
  unlisted: `{ $count ->
    [one] { $count } more change isn’t listed.
   *[other] { $count } more changes aren’t listed.
  }`,
  kind: `{ $kind ->
    [row-added] Row added
    [row-removed] Row deleted
    [row-moved] Rows reordered
    [column-added] Column added
    [column-removed] Column deleted
    [column-moved] Columns reordered
    [sheet-added] Sheet added
    [sheet-removed] Sheet deleted
   *[sheet-renamed] Sheet renamed
  }`,
  address: `{ $part ->
    [row] Row { $address }
    [column] Column { $address }
   *[cell] { $address }
  }`,
  onlyCells: 'Formatting, charts, images, comments, named ranges and macros aren’t compared.',
  noBase:
    'The original isn’t available, so these are differences from the version by { $label }. Either person may have made them.',
  notCompared: 'Couldn’t compare the versions. A file may be protected, damaged or too large.',
  tooLarge: 'This workbook is too large to compare. The limit is { $rows } rows and { $cells } filled cells.',
  part: `{ $part ->
    [header] Header
    [footer] Footer
    [footnote] Footnote
    [endnote] Endnote
   *[comment] Comment
  }`,
  attachedTo: 'On “{ $text }”',
  table: 'Table { $number }',
  tableRow: 'Row { $number }',
  tableColumn: 'Column { $number }',
  check: 'Check',
  why: `{ $question ->
    [same-number] The same number was entered more than once. If the change counts for each person, correct the cell.
    [duplicate] Another new row has the same value. If it must be unique, change one of them.
   *[short-range] New cells follow this range. If it should include them, use this formula.
  }`,
  atStart: 'At the beginning',
  empty: 'empty',
  moreCells: 'and { $count } more',
  disputed: 'Conflict',
  offer: 'Keep everyone’s changes in one file',
  offerOpen: 'Combine opens the version by { $label }, so you can copy the other changes into it.',
  offerDownload: 'Combine downloads the version by { $label }, so you can copy the other changes into it.',
  combine: 'Combine',
  startFrom: 'Start from { $label }’s version',
  combineTitle: 'Combine versions',
  stepsOpen: 'Copy these changes into the open file, save it, then choose Done.',
  stepsDownload: 'Copy these changes into the downloaded file, upload it, then choose Done.',
  insertFirst: 'Insert all new rows and columns before you paste, so the cell addresses match.',
  nothingToCopy: 'No changes left to copy.',
  checkOthers: 'To copy those, open the other version.',
  versionBy: 'Version by { $label }',
  notSaved: 'No changes saved yet',
  savedAt: 'Saved · { $time }',
  openAgain: 'Open again',
  downloadAgain: 'Download again',
  upload: 'Upload…',
  ticked: '{ $count } of { $total } done',
  back: 'Back',
  done: 'Done',
  lacking: `{ $count ->
    [one] { $count } change is missing
   *[other] { $count } changes are missing
  }`,
  lackingText: 'The saved file doesn’t have these changes. If you finish now, they are discarded.',
  notChecked: 'Couldn’t check the saved file',
  savedFile: 'Saved file',
  goBack: 'Go back',
  finishAnyway: 'Finish anyway',
  saveFirst: 'The file hasn’t changed yet. Save it in its app first.',
  uploadFirst: 'Upload the combined file first.',
  stillSaving: 'The file is still being saved. Try again in a moment.',
  wrongType: 'Choose a file that ends in { $extension }.',
  changedMeanwhile: 'Someone saved a new version. Review the updated changes.',
});
