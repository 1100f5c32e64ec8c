import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('transfer', {
  cancel: 'Cancel',
  close: 'Close',
  stop: 'Stop',
  stopped: 'Stopped',
  failed: 'It did not work',
  andMore: 'and { $count } more',

  exportTitle: 'Export',
  exportWhat: 'What to export',
  openFolder: 'The folder that is open',
  wholeTeam: 'The whole team',
  wholeTeamDetail: 'Every folder',
  exportAs: 'In which form',
  asBackup: 'A backup',
  asBackupDetail: 'One file for Ringleaf itself',
  asZip: 'A zip file',
  asZipDetail: 'Ordinary files, packed to send or keep',
  asFolder: 'A folder on this computer',
  asFolderDetail: 'Ordinary files for Obsidian, Excel and other programs',
  exportInto: 'Make the new folder in',
  exportNeedsFolder: 'Say where the new folder should go.',
  plainHint: 'Comments and earlier versions are not in it. Whoever has the files can read them.',
  exportShare: '{ $done } of { $total }, { $size } so far',
  exportGoesOn: 'The export goes on if you close this.',
  exportFiles: `{ $count ->
     [one] 1 file, { $size }
    *[other] { $count } files, { $size }
  }`,
  exportHasGaps: 'Exported, but something may be missing',
  exportDetails: 'Details',
  exportedTo: 'Exported to { $dir }',
  exportConflicts: `{ $count ->
     [one] 1 thing waits to be merged.
    *[other] { $count } things wait to be merged.
  } The older versions have “(conflict)” in their names.`,
  exportMissing: `{ $count ->
     [one] 1 file is missing.
    *[other] { $count } files are missing.
  } “Not exported.txt” in the export says which, and why.`,
  exportHint:
    'One file that Ringleaf can read again, with comments, all that waits to be merged and every deletion. Earlier versions are not in it. Whoever has the file can read it.',
  export: 'Export',
  exportAgain: 'Export again',
  exporting: 'Exporting',
  exported: 'Exported',
  notExported: 'Not exported',
  notSaved: 'Not saved',
  save: 'Save…',
  saveAgain: 'Save again…',
  exportProgress: `{ $count ->
     [one] 1 record, { $size } so far
    *[other] { $count } records, { $size } so far
  }`,
  exportDone: `{ $count ->
     [one] 1 record, { $size } in { $file }
    *[other] { $count } records, { $size } in { $file }
  }`,
  exportChoosePlace: `{ $count ->
     [one] 1 record, { $size }: say where to save them
    *[other] { $count } records, { $size }: say where to save them
  }`,
  exportNoPlace: `{ $count ->
     [one] Nobody said where to: 1 record, { $size } are ready to be saved.
    *[other] Nobody said where to: { $count } records, { $size } are ready to be saved.
  }`,
  exportInDownloads: 'It is with your downloads, or where you said.',
  nothingSaved: 'Nothing was saved.',
  unreachableTitle: 'Too few devices are reachable',
  unreachableText:
    'An export has everything or is none, and some records cannot be read whole now. Bring more devices on, or wait until they are back, and export again.',
  engineStoppedTitle: 'Ringleaf stopped on this computer',
  engineStoppedText: 'Nothing was saved: half an export must not look like a whole one. Export again once it is back.',
  expiredTitle: 'It was given up',
  expiredText: 'Ringleaf has started anew, or was not asked for a minute. Export again.',

  otherFile: 'Another file…',
  checkingFile: 'Looking through the file',
  checkAgain: 'Check it again',
  importConfirm: 'Import this file?',
  nothingWrittenYet: 'Nothing is written yet.',
  nothingToWrite: 'There is nothing in it to write.',
  bringBack: 'Bring back what was changed or deleted since. What is there now stays in the history.',
  import: 'Import',
  importing: 'Importing',
  importRead: '{ $sent } of { $size }',
  undoInChanges: 'For seven days, you can undo this in the status at the foot of the sidebar.',
  importWritten: '{ $count } written',
  imported: 'Imported',
  importRepeatable: 'Importing the same file again changes nothing.',
  notImported: 'Not imported',
  partlyImported: 'Not wholly imported',
  linesUntilStopped: '{ $lines } until it was stopped',
  recordsToChange: `{ $count ->
    [one] One item will change
   *[other] { $count } items will change
  }`,
  recordAdded: 'is added',
  recordChanged: 'gets the changes in the backup',
  recordRenamed: 'is moved here from { $name }',
  recordDeleted: 'is deleted, as in the backup',
  recordEarlier: 'goes back to its backed-up version',
  recordBack: 'returns',
  failedLines: 'Lines that cannot be used',
  line: 'Line { $line }',
  unreadableTitle: 'The file cannot be read',
  unreadableText: 'It was moved, changed or locked meanwhile. Choose it again.',
  checkingArchive: 'Looking through the records',
  archiveConfirm: 'Bring these records back?',
  archivePreview: 'Nothing is written yet. What the team has changed since stays as it is.',
  archiveRestoring: 'Bringing them back',
  archiveRestored: 'They are back',

  sheetConfirm: 'Import this spreadsheet?',
  sheetPreview: 'Nothing is written yet. Each row becomes a record with a field for each column.',
  unusable: 'This file cannot be used',
  rows: `{ $count ->
     [one] 1 row
    *[other] { $count } rows
  }`,
  targetFolder: 'Into the folder',
  charset: 'Letters look right as',
  sheet: 'Sheet',
  headings: 'Headings',
  // Follows the checkbox "Headings", before a row number.
  headingRow: 'in row',
  keyColumn: 'Each record is named by',
  keyFirstCell: 'what stands first in its row',
  columns: 'Columns',
  columnKind: 'Kind of { $name }',
  moneyIn: '{ $kind } ({ $currency })',
  linkTo: 'Link to { $folder }',
  formulaColumn: 'Computed, so not imported',
  deletedColumn: 'Deleted, so not imported',
  columnsLeftOut: 'Columns that were deleted in this folder are left out: { $names }',
  dayFirst: 'Date: day, month, year',
  monthFirst: 'Date: month, day, year',
  dayOrderUnknown: 'Which number is the day? Until you say so it stays text.',
  rowsAbove: `{ $count ->
     [one] Row { $rows }: above the names of the columns, so left out.
    *[other] Rows { $rows }: above the names of the columns, so left out.
  }`,
  totalRow: 'Row { $row } adds up those above it, so it is no record.',
  sheetsLeftOut: 'One sheet is imported at a time. Left out: { $names }',
  linksLeftOut: 'Link addresses are left out: { $cells }',
  commentsLeftOut: 'Comments are left out: { $cells }',
  listAndMore: '{ $list } and more',
  rowMessage: 'Row { $row }: { $message }',
  moreWarnings: `{ $count ->
     [one] and 1 more warning
    *[other] and { $count } more warnings
  }`,
  rowsFailed: `{ $count ->
     [one] 1 row cannot be imported:
    *[other] { $count } rows cannot be imported:
  }`,
  comparing: 'Comparing with the records that are there',
  noChanges: 'Nothing to change',
  rowsAdded: `{ $count ->
     [one] 1 new row
    *[other] { $count } new rows
  }`,
  rowsChanged: `{ $count ->
     [one] 1 row will change
    *[other] { $count } rows will change
  }`,
  rowsUnchanged: '{ $count } unchanged',
  existingRows: 'What about rows whose name is already in the table?',
  updateRows: 'Update the existing rows',
  addAsNew: 'Add as new rows',
  asNewHint: 'Every row of the file is added. The existing rows stay as they are.',
  cellConflicts: `{ $count ->
     [one] 1 value in the file conflicts with the table. Which version do you want?
    *[other] { $count } values in the file conflict with the table. Which versions do you want?
  }`,
  cellsWithoutBase: `{ $count ->
     [one] 1 value differs from the table. The file doesn’t show whether it was edited or is out of date. Which version do you want?
    *[other] { $count } values differ from the table. The file doesn’t show which were edited and which are out of date. Which versions do you want?
  }`,
  keepTableValues: 'Keep the table’s values',
  useFileValues: 'Use the file’s values',
  conflictingValues: 'Conflicting values',
  inTable: 'In the table',
  inFile: 'In the file',
  moreKept: 'Not listed: { $count } more, where the table’s values are kept.',
  moreOverwritten: 'Not listed: { $count } more, where the file’s values are used.',
  replacedValues: 'Values that will be replaced',
  row: 'Row',
  column: 'Column',
  beforeAfter: 'Before → after',
  emptyCell: '(empty)',
  moreChanged: `{ $count ->
     [one] 1 more row will change.
    *[other] { $count } more rows will change.
  }`,
  totalQuestion: 'Row { $row } looks like the total of the rows above it.',
  skipTotal: 'Leave it out',
  keepTotal: 'Import it as a row',
  quotedQuestion: `{ $count ->
     [one] All of row { $row } is inside one pair of quotes.
    *[other] Several whole rows are inside quotes, such as row { $row }.
  }`,
  splitQuoted: 'Split into columns',
  keepQuoted: 'Keep in one cell',
  numbersQuestion: 'How are the numbers in “{ $name }” written?',
  decimalPoint: 'Like 1,234.56',
  decimalComma: 'Like 1.234,56',
  separator: 'Separator',
  comma: 'Comma',
  semicolon: 'Semicolon',
  tab: 'Tab',
  verticalBar: 'Vertical bar',
  space: 'Space',
  namesNormalized: 'A spreadsheet seems to have written names of records otherwise, such as { $name } for { $key }.',
  matchNormalized: 'These rows are about the records that are there',
  changedSince: `{ $count ->
     [one] 1 row has changed or was deleted since this file was saved. That change is kept.
    *[other] { $count } rows have changed or were deleted since this file was saved. Those changes are kept.
  }`,
  overwrite: 'Overwrite all changes with the file’s values',
  keepFile: 'Keep it as a file',
  keepFileTitle: 'Into { $folder }, with its formulas and sheets',
  rowsProgress: `{ $count ->
     [one] { $done } of 1 row
    *[other] { $done } of { $count } rows
  }`,
  sheetStopped: `{ $count ->
     [one] 1 row was imported, and stays. Import the file again for the others.
    *[other] { $count } rows were imported, and stay. Import the file again for the others.
  }`,
  written: `{ $count ->
     [one] 1 record written.
    *[other] { $count } records written.
  }`,
  writtenAndSame: `{ $count ->
     [one] 1 record written, { $same } were the same already.
    *[other] { $count } records written, { $same } were the same already.
  }`,
  showTable: 'See the table',
  undoImport: 'Undo import',
  asExcel: 'Excel',
  asExcelDetail: 'The rows, with exact numbers',
  asCsv: 'CSV',
  asCsvDetail: 'The rows, as plain text',
  mirrorInstead: 'Keep a folder in step instead…',
});
