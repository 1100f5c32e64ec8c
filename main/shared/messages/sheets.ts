/** Errors and warnings of spreadsheet import and export. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('sheets', {
  fileTooLarge: 'This spreadsheet is too large. The limit is { $bytes } bytes.',
  previewTooLarge: 'This file is too large to show as a table. The limit is { $mib } MiB.',
  previewsBusy: 'Too many large spreadsheets are loading at once. Try again.',
  tableEmpty: 'This table is empty.',
  notText: 'This isn’t a text file, or its encoding can’t be read. Save the table as CSV UTF-8 or XLSX.',
  encodingUnknown: 'This file isn’t UTF-8. Choose its encoding.',
  encodingUnknownOption:
    'This file isn’t UTF-8. Specify its encoding, such as shift_jis, gbk, big5, euc-kr or macintosh, in Content-Type or with --type "text/csv; charset=shift_jis".',
  isWebPage: 'This file is a web page, not a spreadsheet. Open it in a spreadsheet app and save it as XLSX or CSV.',
  isPdf: 'This file is a PDF. Copy its data into a spreadsheet app and save it as XLSX or CSV.',
  isJson: 'This file is JSON, not a spreadsheet. Export the data from its app as CSV or XLSX.',
  isRtf: 'This file is a text document. Copy its data into a spreadsheet app and save it as XLSX or CSV.',
  isOtherArchive: 'This isn’t an XLSX or ODS workbook. It may be a Numbers file. Save it as XLSX or CSV.',
  isXlsb: 'This isn’t an XLSX workbook. It may be a binary workbook (XLSB). Save it as XLSX or CSV.',
  isDocument: 'This isn’t a workbook. It may be a document or presentation. Save the data as XLSX or CSV.',
  oldOrProtected:
    'This workbook is password-protected or from Excel 2003 or earlier. Save it as XLSX or CSV without a password.',
  protected: 'This workbook is password-protected. Remove the password and try again.',
  outOfMemory: 'This workbook needs more than { $mib } MiB of memory to read. Split it into smaller files.',
  outOfTime: 'This workbook takes more than { $seconds } seconds to read. Split it into smaller files.',
  compressionBomb:
    'Couldn’t read this workbook. { $part } expands to { $mib } MiB, more than { $ratio } times its compressed size.',
  unpackedTooLarge: 'This workbook is larger than { $mib } MiB when uncompressed. Split it into smaller files.',
  sheetTooManyCells:
    'This sheet exceeds the limit of { $max } cells. It has at least { $rows } rows and { $columns } columns.',
  sheetTooManyCharacters: 'This sheet exceeds the limit of { $max } characters.',

  damaged: 'This workbook is damaged: { $cause }.',
  causeZip: 'its ZIP directory is missing or invalid, possibly due to an incomplete download',
  causePartMissing: '{ $part } is missing',
  causeSheetMissing: 'the sheet "{ $sheet }" is missing',
  causeTextMissing: 'the text of cell { $cell } is missing',
  causeInflate: '{ $part } can’t be extracted ({ $reason })',
  causeChecksum: '{ $part } has an incorrect checksum',
  causeDepth: '{ $part } is nested more than { $depth } levels deep',
  causeToken: '{ $part } has a tag or text larger than { $mib } MiB',
  causeNotXml: '{ $part } is not XML',
  causeTruncated: '{ $part } ends inside { $tag }',
  causeMerges: 'its merged cells overlap',

  noSheets: 'Couldn’t find the sheet "{ $sheet }". Only XLSX and ODS workbooks have sheets.',
  noSuchSheet: 'Couldn’t find the sheet "{ $sheet }". Available sheets: { $names }.',
  noWorksheets: 'Couldn’t find the sheet "{ $sheet }". This workbook has no sheets.',
  noSuchColumn: 'Couldn’t find the column "{ $column }". Available columns: { $names }.',
  noColumns: 'Couldn’t find the column "{ $column }". This file has no columns.',
  headingEmpty: 'Row { $row } is empty and can’t be the header row.',
  headingEmptyNext: 'Row { $row } is empty and can’t be the header row. The next row with data is row { $nearest }.',
  headingEmptyLast: 'Row { $row } is empty and can’t be the header row. The last row with data is row { $nearest }.',

  linkNotFound: '"{ $column }" links to "{ $title }", which doesn’t exist.',
  linkAmbiguous: '"{ $column }" links to "{ $title }", but several rows have that title. Choose the link in the table.',
  titleAmbiguous:
    'Several rows are titled "{ $title }", so it’s unclear which to update. Export the table and edit that file, or add these as new rows.',
  copyAmbiguous:
    'Several rows have the same key as "{ $title }", so it’s unclear which is the original. Clear the "key" column in the copies.',
  titlesIncomplete: 'Some existing rows are unavailable, so their titles weren’t compared.',
  rowCopied: 'This row has the same key as row { $row }, so it’s added as a new row.',
  sameTitle: 'This row is added even though "{ $title }" already exists in the table.',
  sameTitleOption:
    'This row is added even though "{ $title }" already exists in the table. To update that row instead, use titles=true or --titles.',
  rowMoved: 'This row was moved to another table after the export. Edit it there, or move it back first.',
  rowDisplaced:
    'The file was sorted without its ID or key column, so these values may belong to another row. Undo the sort, or export the table again.',
  rowsSwapped:
    'This row has the values that were exported for row { $row }. Check that the file wasn’t sorted without its ID or key column.',
  newColumn:
    '"{ $column }" is added as a new column, and the file has no column for { $names }. If the column was renamed, use its current name in the file.',
  editedNumber:
    '"{ $after }" in "{ $column }" could have a decimal or a thousands separator. To set the decimal separator, use editedNumbers or --edited-numbers with point or comma.',
  editedText: `{ $count ->
    [one] "{ $after }" replaces "{ $before }" in "{ $column }", but a spreadsheet app may have converted that text.
   *[other] A spreadsheet app may have converted { $count } texts that the file replaces in "{ $column }", such as "{ $before }" to "{ $after }".
  } Use editedTexts or --edited-texts with keep or overwrite.`,
  renamedLinksStale: 'Some links may still use the old name.',
  rowTitleTaken: 'Another row has the title "{ $title }". Choose a different title, or rename that row first.',
  keptAsText: '"{ $column }" is a number column, but "{ $cell }" isn’t a plain number, so it’s imported as text.',
  textNotNumber: '"{ $column }" is imported as text in new rows because "{ $cell }" isn’t a plain number.',
  textNotDate:
    '"{ $column }" is imported as text in new rows because of "{ $cell }". Dates must be unambiguous, with a full year and no time zone.',
  textInWorkbook: '"{ $column }" is imported as text in new rows because the workbook stores "{ $cell }" as text.',
  textAmbiguous:
    '"{ $column }" is imported as text in new rows because "{ $cell }" could be { $first } or { $second }.',
  textAmount:
    '"{ $column }" is imported as text in new rows because of "{ $cell }". Use the "amounts" option to import it as numbers.',
  textColumn:
    '"{ $column }" is a text column, so amounts such as "{ $cell }" are imported as text. Change the column type to import them as numbers.',
  textBarcode: '"{ $column }" is imported as text because values such as "{ $cell }" look like barcodes.',
  currencyUnknown: 'The currency of "{ $column }" is unknown: "{ $sign }" could mean { $codes }.',
  formulaResults:
    '"{ $column }" has formulas. Their results are imported as fixed values. To keep calculating, add a formula column.',
  numbersInDates:
    '"{ $column }" is a date column, but values such as "{ $cell }" are imported as numbers. Format them as dates and save the file again.',
  textInChosen: `{ $count ->
    [one] "{ $cell }" doesn’t match the column type of "{ $column }" and is imported as text.
   *[other] { $count } cells, such as "{ $cell }", don’t match the column type of "{ $column }" and are imported as text.
  }`,
  markAssumed: '"{ $cell }" in "{ $column }" is read as { $number }, based on the decimal separator in other columns.',
  keyColumnKept: 'Rows are named by "{ $column }" to match the existing rows.',
  editKept: 'Newer edits are kept in: { $columns }. Use bringBack=true or --bring-back to overwrite them.',
  rowKept:
    'This row is skipped because its record is no longer in this team, or another record has its key. Use bringBack=true or --bring-back to import it.',
  rowDeleted:
    'This row is skipped because it was deleted or moved after the export. Use bringBack=true or --bring-back to import it.',
  cellKept:
    '"{ $column }" stays at "{ $stored }", because another copy of this export was imported. To write "{ $cell }", export the table again and edit that file.',
  cellConflict:
    '"{ $column }" has a conflict: the file has "{ $cell }", and the table has "{ $stored }". Use onConflict or --on-conflict with keep or overwrite.',
  noBase:
    '"{ $column }" has "{ $stored }" in the table, and the file doesn’t show that "{ $cell }" is newer. Use onConflict or --on-conflict with keep or overwrite. To update imported values, name the key column with key or --key. To add the rows, use asNew=true or --as-new. To edit an export, make it with base=true or --base.',
  cellUnverified:
    '"{ $column }" has "{ $stored }" in the table, and too few devices are online to check whether "{ $cell }" is newer. Try again later, or use onConflict or --on-conflict with keep or overwrite.',
  notImportedValue:
    '"{ $column }" has "{ $stored }" in the table, which may be newer than "{ $cell }" in the file. Use onConflict or --on-conflict with keep or overwrite.',
  changedInPreview:
    '"{ $column }" was changed to "{ $stored }" after the preview, and the file has "{ $cell }". Import the file again to choose a value.',
  readAsNumber: '"{ $column }" is read as numbers, so "{ $cell }" becomes { $number }.',
  unitKept: '"{ $column }" has both { $other } and { $unit }, so new values such as "{ $cell }" are imported as text.',
  unitDropped:
    '"{ $column }" has both { $other } and { $unit }, but "{ $cell }" is imported as { $number } without conversion.',
  unitUnknown:
    '"{ $cell }" is imported as { $number }, but "{ $column }" doesn’t show the unit { $unit }. Check that its other values use the same unit.',
  zeroDropped: '"{ $cell }" in "{ $column }" is imported as { $number }, without its leading zero.',
  readAsChoice:
    '"{ $cell }" in "{ $column }" is matched to the choice "{ $choice }". To keep them separate, add "{ $cell }" as a choice first.',
  separatorAmbiguous: 'This file may use a different separator. Check the columns.',
  mayBeHeadings: 'This row looks like a header row but is imported as data.',
  secondList:
    'A second list seems to start here, and its rows are added to the same table. To import it separately, move it to its own sheet.',
  declaredHeadings: 'A table or filter in the workbook starts in this row, but it isn’t used as the header row.',
  earlierHeadings:
    'This row matches the existing columns, but row { $row } is used as the header row, which may add columns.',
  aboveRange:
    'This row looks like part of a list but isn’t imported, because the workbook’s table or filter starts in row { $row }.',
  mayBeRecord: 'This row is used as the header row but looks like data.',
  mayBeTotal: 'This row looks like a total but is imported as data, so sums will include it.',
  quotedRow: 'This whole row is in quotes, so it is read as one cell.',
  strayQuote: 'An unclosed quotation mark is imported as text.',
  tooManyCells:
    'This row has { $count } cells instead of { $expected }, so its values may be in the wrong columns. Put quotes around values that contain the separator.',
  keyMissing: 'The column "{ $column }" is empty in this row.',
  duplicateKey: 'Row { $row } has the same "{ $column }": { $key }',
  recordInConflict: '"{ $key }" has { $count } conflicting versions. Resolve the conflict first.',
  notARecord: '"{ $key }" already exists and isn’t a row.',
  ambiguousName:
    'Several rows start with the same value, so "{ $key }" may be a different row. Add these as new rows, or choose a column with unique names.',
  ambiguousNameOption:
    'Several rows start with the same value, so "{ $key }" may be a different record. To add the rows, use asNew=true or --as-new. To update records, specify a unique column with key or --key.',
  nameRespelled: '"{ $name }" may be the row "{ $key }", reformatted by a spreadsheet app.',
  nameRespelledOption:
    '"{ $name }" may be the record "{ $key }", reformatted by a spreadsheet app. To update that record, use respelled=true or --respelled. To add a new one, use respelled=false or --no-respelled.',
  nameMatchesSome:
    '"{ $name }" may be the row { $records }, reformatted by a spreadsheet app. Save the file as XLSX, or enter the full name.',
  nameMatchesMany:
    '"{ $name }" may be the row { $records } or another row, reformatted by a spreadsheet app. Save the file as XLSX, or enter the full name.',
  quoted: '"{ $name }"',
  either: '{ $first } or { $second }',
  formulaError: '"{ $column }" has a formula error ({ $error }). Fix it in the spreadsheet.',
  cellNotJson: '"{ $column }" expects a list or object, but the cell isn’t valid JSON.',
  ambiguousDate:
    'The date "{ $cell }" in "{ $column }" could be { $first } or { $second }. Choose a date format, or save the file as XLSX.',
  ambiguousNumber: 'The number "{ $cell }" in "{ $column }" could be { $first } or { $second }. Save the file as XLSX.',
  inexactNumber: 'The number "{ $cell }" in "{ $column }" isn’t exact. Save the file as XLSX.',

  exportTooLarge: 'These rows exceed { $mib } MiB. Export them as a backup instead.',
  exportTooManyCells: 'This table exceeds the sheet limit of { $rows } rows and { $columns } columns.',
  cellTooLong: 'A cell has { $count } characters, but the workbook limit is { $max }. Export as CSV instead.',
});
