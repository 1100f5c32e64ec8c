import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('transfer', {
  cancel: 'Cancel',
  close: 'Close',
  stop: 'Stop',
  stopped: 'Stopped',
  failed: 'Something went wrong',
  andMore: 'and { $count } more',

  exportTitle: 'Export',
  exportWhat: 'Include',
  openFolder: 'Current folder',
  wholeTeam: 'Entire team',
  wholeTeamDetail: 'Every folder',
  exportAs: 'Format',
  asBackup: 'Backup',
  asBackupDetail: 'A single file you can import into Ringleaf',
  asZip: 'ZIP file',
  asZipDetail: 'Regular files, compressed for sharing or archiving',
  asFolder: 'Folder on this computer',
  asFolderDetail: 'Regular files for Obsidian, Excel and other apps',
  exportInto: 'Create folder in',
  exportNeedsFolder: 'Choose a location for the new folder.',
  plainHint: 'Comments and version history aren’t included. Anyone with the files can read them.',
  exportShare: '{ $done } of { $total }, { $size } so far',
  exportGoesOn: 'You can close this dialog. The export will continue in the background.',
  exportFiles: `{ $count ->
     [one] 1 file, { $size }
    *[other] { $count } files, { $size }
  }`,
  exportHasWarning: 'Export finished with a warning',
  exportHasGaps: 'Export may be incomplete',
  exportDetails: 'Details',
  exportedTo: 'Exported to { $dir }',
  exportConflicts: `{ $count ->
    [one] 1 item has a conflict.
   *[other] { $count } items have conflicts.
  } Older versions have “(conflict)” in their names.`,
  exportMissing: `{ $count ->
    [one] 1 file is missing.
   *[other] { $count } files are missing.
  } See “Not exported.txt” in the export for details.`,
  exportHint: 'Includes comments, conflicts and deletions, but not version history. Anyone with the file can read it.',
  export: 'Export',
  exportAskTitle: 'Export with unresolved conflicts?',
  exportAsk: `{ $count ->
    [one] 1 row has a conflict. The file will contain only its newest version
   *[other] { $count } rows have conflicts. The file will contain only the newest version of each
  }, so values and totals may be wrong.`,
  exportAskMore: 'and { $count } more',
  exportAnyway: 'Export anyway',
  exportResolve: 'View conflicts',
  exportAgain: 'Export again',
  exporting: 'Exporting',
  exported: 'Export complete',
  notExported: 'Export failed',
  notSaved: 'Export not saved',
  save: 'Save…',
  saveAgain: 'Save again…',
  exportProgress: `{ $count ->
    [one] 1 item, { $size } so far
   *[other] { $count } items, { $size } so far
  }`,
  exportDone: `{ $count ->
    [one] Exported 1 item ({ $size }) to { $file }
   *[other] Exported { $count } items ({ $size }) to { $file }
  }`,
  exportChoosePlace: `{ $count ->
    [one] Choose where to save 1 item ({ $size })
   *[other] Choose where to save { $count } items ({ $size })
  }`,
  exportNoPlace: `{ $count ->
    [one] No location was chosen. 1 item ({ $size }) is ready to save.
   *[other] No location was chosen. { $count } items ({ $size }) are ready to save.
  }`,
  exportInDownloads: 'The file is in your Downloads folder or the location you chose.',
  nothingSaved: 'Nothing was saved.',
  unreachableTitle: 'Not enough devices are online',
  unreachableText:
    'Some items aren’t available, so the export would be incomplete. Try again when more devices are online.',
  engineStoppedTitle: 'Ringleaf stopped on this computer',
  engineStoppedText: 'The export didn’t finish, so nothing was saved. Try again when Ringleaf is running.',
  expiredTitle: 'Export interrupted',
  expiredText: 'Ringleaf restarted or the export timed out. Try again.',

  otherFile: 'Change file…',
  checkingFile: 'Checking file',
  checkAgain: 'Check again',
  importConfirm: 'Import this file?',
  nothingWrittenYet: 'Nothing has been imported yet.',
  nothingToWrite: 'Nothing to import.',
  restoreSuperseded:
    'Also restore items that have since been changed or deleted. Current versions stay in version history.',
  import: 'Import',
  importing: 'Importing',
  importRead: '{ $sent } of { $size }',
  undoInChanges: 'You can undo this within 7 days from the status at the bottom of the sidebar.',
  importWritten: '{ $count } imported',
  imported: 'Import complete',
  importRepeatable: 'Importing the same file again won’t change anything.',
  notImported: 'Import failed',
  partlyImported: 'Partially imported',
  linesUntilStopped: 'Stopped after { $lines }',
  recordsToChange: `{ $count ->
    [one] 1 item will change
   *[other] { $count } items will change
  }`,
  recordAdded: 'will be added',
  recordChanged: 'will be updated from the backup',
  recordRenamed: 'will be moved from { $name }',
  recordDeleted: 'will be deleted to match the backup',
  recordEarlier: 'will revert to the version in the backup',
  recordBack: 'will be restored',
  failedLines: 'Lines with errors',
  line: 'Line { $line }',
  unreadableTitle: 'Couldn’t read the file',
  unreadableText: 'The file was moved, changed or locked. Choose it again.',
  checkingArchive: 'Checking items',
  archiveConfirm: 'Restore these items?',
  archivePreview: 'Nothing has been restored yet. The team’s newer changes will be kept.',
  olderItems: `{ $count ->
    [one] 1 older item is missing from the team
   *[other] { $count } older items are missing from the team
  }`,
  olderHint:
    'A teammate may have deleted them permanently, or this may be the last copy. Select any that you want to restore.',
  olderSelectAll: 'Select all',
  olderChanges: '(changes the team’s item)',
  olderDeletes: '(deletes the team’s item)',
  olderColumns: 'Columns and views',
  olderComments: 'Comments',
  olderExpiry: 'Automatic deletion rules',
  olderPeople: 'Former names of people',
  olderTitles: 'Folder names',
  archiveRestoring: 'Restoring items',
  archiveRestored: 'Items restored',

  sheetConfirm: 'Import this spreadsheet?',
  sheetPreview: 'Check the rows and columns before you import.',
  unusable: 'Couldn’t import this file',
  rows: `{ $count ->
     [one] 1 row
    *[other] { $count } rows
  }`,
  targetFolder: 'Import into',
  charset: 'Text encoding',
  sheet: 'Sheet',
  headings: 'Column headers',
  // Follows the checkbox "Column headers", before a row number.
  headingRow: 'in row',
  keyColumn: 'Name rows by',
  keyFirstCell: 'First cell in the row',
  columns: 'Columns',
  columnKind: 'Column type for { $name }',
  moneyIn: '{ $kind } ({ $currency })',
  linkTo: 'Link to { $folder }',
  formulaColumn: 'Skipped (formula column)',
  deletedColumn: 'Skipped (deleted column)',
  columnsLeftOut: 'Skipped columns that were deleted from this table: { $names }',
  dayFirst: 'Date (day/month/year)',
  monthFirst: 'Date (month/day/year)',
  dayOrderUnknown: 'Choose a date format, or these values will be imported as text.',
  rowsAbove: `{ $count ->
    [one] Row { $rows } is skipped because it’s above the headers.
   *[other] Rows { $rows } are skipped because they’re above the headers.
  }`,
  totalRow: `{ $count ->
    [one] Row { $rows } was skipped because it’s a total row.
   *[other] Rows { $rows } were skipped because they’re total rows.
  }`,
  sheetsLeftOut: 'You can import one sheet at a time. Skipped: { $names }',
  linksLeftOut: 'Link URLs aren’t imported: { $cells }',
  commentsLeftOut: 'Comments aren’t imported: { $cells }',
  listAndMore: '{ $list } and more',
  rowMessage: 'Row { $row }: { $message }',
  moreWarnings: `{ $count ->
     [one] and 1 more warning
    *[other] and { $count } more warnings
  }`,
  rowsFailed: `{ $count ->
    [one] 1 row can’t be imported:
   *[other] { $count } rows can’t be imported:
  }`,
  comparing: 'Comparing with existing rows',
  noChanges: 'No changes',
  rowsAdded: `{ $count ->
     [one] 1 new row
    *[other] { $count } new rows
  }`,
  rowsChanged: `{ $count ->
     [one] 1 row will change
    *[other] { $count } rows will change
  }`,
  rowsUnchanged: '{ $count } unchanged',
  existingRows: 'Some row names already exist in the table. What do you want to do?',
  updateRows: 'Update existing rows',
  addAsNew: 'Add as new rows',
  asNewHint: 'Every row in the file will be added. Existing rows won’t change.',
  cellConflicts: `{ $count ->
     [one] 1 value in the file conflicts with the table. Which version do you want?
    *[other] { $count } values in the file conflict with the table. Which versions do you want?
  }`,
  cellsUnverified: `{ $count ->
     [one] 1 value differs from the table. Too few devices are online to check which is newer. Which version do you want?
    *[other] { $count } values differ from the table. Too few devices are online to check which are newer. Which versions do you want?
  }`,
  cellsWithoutBase: `{ $count ->
     [one] 1 value differs from the table. The file doesn’t show whether it was edited or is out of date. Which version do you want?
    *[other] { $count } values differ from the table. The file doesn’t show which were edited and which are out of date. Which versions do you want?
  }`,
  newConflicts: 'There are new conflicts since you answered. Choose a version for each.',
  keptCells: `{ $count ->
     [one] Another import of this export changed 1 value. It will be kept unless you select the file’s value.
    *[other] Another import of this export changed { $count } values. They will be kept unless you select the file’s values.
  }`,
  keptValues: 'Values that will be kept',
  keepTableValues: 'Keep the table’s values',
  useFileValues: 'Use the file’s values',
  conflictingValues: 'Conflicting values',
  inTable: 'In the table',
  inFile: 'In the file',
  moreKept: 'The table’s values will be kept for { $count } more not shown.',
  moreOverwritten: 'The file’s values will be used for { $count } more not shown.',
  replacedValues: 'Values that will be replaced',
  row: 'Row',
  column: 'Column',
  beforeAfter: 'Before → after',
  emptyCell: '(empty)',
  moreChanged: `{ $count ->
     [one] 1 more row will change.
    *[other] { $count } more rows will change.
  }`,
  totalQuestion: `{ $count ->
    [one] Row { $rows } looks like a total.
   *[other] Rows { $rows } look like totals.
  }`,
  skipTotal: `{ $count ->
    [one] Skip row
   *[other] Skip rows
  }`,
  keepTotal: `{ $count ->
    [one] Import row
   *[other] Import rows
  }`,
  currencyQuestion: 'Which currency is “{ $sign }” in “{ $name }”?',
  noCurrency: 'None of these',
  quotedQuestion: `{ $count ->
    [one] All of row { $row } is enclosed in quotes.
   *[other] Several entire rows, such as row { $row }, are enclosed in quotes.
  }`,
  splitQuoted: 'Split into columns',
  keepQuoted: 'Keep in one cell',
  numbersQuestion: 'Which number format does “{ $name }” use?',
  editedNumbersQuestion: 'Which number format do the edits in “{ $name }” use?',
  editedTextsQuestion: `{ $count ->
     [one] Your spreadsheet app may have converted 1 value in “{ $name }”. Which version do you want?
    *[other] Your spreadsheet app may have converted { $count } values in “{ $name }”. Which versions do you want?
  }`,
  decimalPoint: '1,234.56',
  decimalComma: '1.234,56',
  separator: 'Separator',
  comma: 'Comma',
  semicolon: 'Semicolon',
  tab: 'Tab',
  verticalBar: 'Vertical bar',
  space: 'Space',
  namesNormalized: 'Your spreadsheet app may have reformatted some row names, such as { $key } to { $name }.',
  matchNormalized: 'Match these to existing rows',
  addNormalized: 'Add these as new rows',
  changedSince: `{ $count ->
    [one] 1 row was changed or deleted after this file was saved. That change will be kept.
   *[other] { $count } rows were changed or deleted after this file was saved. Those changes will be kept.
  }`,
  overwrite: 'Overwrite all changes with the file’s values',
  keepFile: 'Keep as file',
  keepFileTitle: 'Add the file to { $folder } with its formulas and sheets',
  rowsProgress: `{ $count ->
     [one] { $done } of 1 row
    *[other] { $done } of { $count } rows
  }`,
  sheetStopped: `{ $count ->
    [one] 1 row was imported. Import the file again to add the rest.
   *[other] { $count } rows were imported. Import the file again to add the rest.
  }`,
  written: `{ $count ->
    [one] 1 row imported
   *[other] { $count } rows imported
  }`,
  writtenAndSame: `{ $count ->
    [one] 1 row imported, { $same } unchanged
   *[other] { $count } rows imported, { $same } unchanged
  }`,
  showTable: 'Open table',
  undoImport: 'Undo import',
  exportWithoutBase: `{ $count ->
    [one] 1 row is too large to include its original values, so an import can’t tell which of its cells you edited.
   *[other] { $count } rows are too large to include their original values, so an import can’t tell which of their cells you edited.
  }`,
  exportFormulaRisks: `Text in { $count ->
    [one] 1 cell
   *[other] { $count } cells
  } could run as a formula in a spreadsheet app. Choose comma as the separator when you open a CSV file, or export to Excel instead.`,
  asExcel: 'Excel',
  asExcelDetail: 'Rows with exact numbers',
  asCsv: 'CSV',
  asCsvDetail: 'Rows as plain text',
  mirrorInstead: 'Set up a mirror instead…',
});
