/** Errors and warnings of spreadsheet import and export. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('sheets', {
  fileTooLarge: 'A spreadsheet has at most { $bytes } bytes.',
  tableEmpty: 'This table is empty.',
  notText: 'This file is no text: save the table as CSV or XLSX.',
  isWebPage: 'This file is a web page, whatever its name says: open it in a spreadsheet, and save it as XLSX or CSV.',
  isPdf: 'This file is a PDF: open it in a spreadsheet, and save it as XLSX or CSV.',
  isJson: 'This file is JSON, and this format is not read: export it from its app as CSV or XLSX.',
  isRtf: 'This file is a text document: open it in a spreadsheet, and save it as XLSX or CSV.',
  isOtherArchive: 'This file is no XLSX or ODS workbook, such as one of Numbers: save it as XLSX or CSV.',
  isXlsb: 'This file is no XLSX workbook, such as a binary workbook (XLSB): save it as XLSX or CSV.',
  isDocument: 'This file is no workbook, such as a text document or a presentation: save it as XLSX or CSV.',
  oldOrProtected: 'This workbook is protected by a password, or of Excel 2003 or older: save it as XLSX or CSV.',
  protected: 'This workbook is protected by a password: save it without one.',
  outOfMemory: 'Reading this workbook takes more than { $mib } MiB of memory: split it into smaller files.',
  outOfTime: 'Reading this workbook takes more than { $seconds } seconds: split it into smaller files.',
  compressionBomb:
    '{ $part } of this workbook unpacks to { $mib } MiB, more than { $ratio } times its size in the file.',
  unpackedTooLarge: 'Unpacked, this workbook is larger than { $mib } MiB.',
  sheetTooManyCells: 'This sheet has more than { $max } cells: at least { $rows } rows of { $columns } columns.',
  sheetTooManyCharacters: 'The cells of this sheet have more than { $max } characters.',

  damaged: 'This workbook cannot be read, because it is damaged: { $cause }.',
  causeZip: 'its zip directory is missing or invalid, as after an incomplete download',
  causePartMissing: '{ $part } is missing',
  causeSheetMissing: 'the sheet "{ $sheet }" is missing',
  causeTextMissing: 'the text of cell { $cell } is missing',
  causeInflate: '{ $part } cannot be unpacked ({ $reason })',
  causeChecksum: 'the checksum of { $part } is wrong',
  causeDepth: '{ $part } nests more than { $depth } elements',
  causeToken: '{ $part } has a tag or a text of more than { $mib } MiB',
  causeNotXml: '{ $part } is not XML',
  causeTruncated: '{ $part } ends inside { $tag }',
  causeMerges: 'its merged cells overlap',

  noSheets: 'There is no sheet "{ $sheet }": only an XLSX or ODS workbook has sheets.',
  noSuchSheet: 'There is no sheet "{ $sheet }"; there are { $names }.',
  noWorksheets: 'There is no sheet "{ $sheet }"; there are none.',
  noSuchColumn: 'There is no column "{ $column }"; there are { $names }.',
  noColumns: 'There is no column "{ $column }"; there are none.',
  headingEmpty: 'Row { $row } is empty, so it cannot have the headings.',
  headingEmptyNext:
    'Row { $row } is empty, so it cannot have the headings. Row { $nearest } is the next one with values.',
  headingEmptyLast:
    'Row { $row } is empty, so it cannot have the headings. Row { $nearest } is the last one with values.',

  linkNotFound: '"{ $column }" names "{ $title }", but there is no such record to link to.',
  linkAmbiguous: '"{ $column }" names "{ $title }", but several records have that title. Choose the link in the table.',
  titleAmbiguous:
    'Several rows have the title "{ $title }", so it is unclear which one to change. Export the table and edit that file, or add the rows as new rows.',
  copyAmbiguous:
    'Several rows have the key of "{ $title }", and it is unclear which is the original. Clear the column "key" in the copies.',
  titlesIncomplete: 'Some existing rows cannot be read now, so their titles were not compared.',
  rowCopied: 'This row has the same key as row { $row }, and is added as a new row.',
  sameTitle: 'This row is added, although the table already has "{ $title }".',
  sameTitleOption:
    'This row is added, although the table already has "{ $title }". To change that row instead, use titles=true or --titles.',
  rowMoved: 'This row was moved to another folder since the export. Change it there, or move it back first.',
  renamedLinksStale: 'After the renaming, some links may still have the old name.',
  rowTitleTaken: 'Another row has the title "{ $title }". Choose a different title, or rename that row first.',
  rowsReplaced: `{ $count ->
    [one] The file replaces values in the existing row "{ $title }". To add its rows instead, use asNew=true or --as-new.
   *[other] The file replaces values in { $count } existing rows, such as "{ $title }". To add its rows instead, use asNew=true or --as-new.
  }`,
  keptAsText: '"{ $column }" is a column of numbers, but "{ $cell }" is no plain number and stays text.',
  textNotNumber: 'New records get "{ $column }" as text, because "{ $cell }" is not a plain number.',
  textNotDate:
    'New records get "{ $column }" as text, because "{ $cell }" is not a clear date with a full year and no time zone.',
  textInWorkbook: 'New records get "{ $column }" as text, because the workbook stores "{ $cell }" as text.',
  textAmbiguous: 'New records get "{ $column }" as text, because "{ $cell }" may be { $first } or { $second }.',
  textAmount: 'New records get "{ $column }" as text because of "{ $cell }". The option "amounts" reads it as numbers.',
  textColumn:
    '"{ $column }" is a text column, so amounts such as "{ $cell }" stay text. Change its kind to read them as numbers.',
  numbersInDates:
    '"{ $column }" is a date column, but the file has numbers such as "{ $cell }", which stay numbers. Format them as dates, and save the file again.',
  textInChosen: `{ $count ->
    [one] "{ $cell }" does not fit the kind of "{ $column }", and stays text.
   *[other] { $count } cells, such as "{ $cell }", do not fit the kind of "{ $column }", and stay text.
  }`,
  markAssumed: '"{ $cell }" in "{ $column }" is read as { $number }, by the decimal mark of the other columns.',
  keyColumnKept: 'The rows are named by "{ $column }", like the existing records.',
  editKept: 'The record keeps its later edit of: { $columns }. Use bringBack=true or --bring-back to overwrite it.',
  rowKept:
    'The row is skipped: its record has left the team, or another has its key. Use bringBack=true or --bring-back to write it.',
  rowDeleted:
    'The row is skipped, because its record was deleted or moved after the export. Use bringBack=true or --bring-back to write it.',
  cellConflict:
    '"{ $column }" has a conflict: the file has "{ $cell }", and the table keeps "{ $stored }". Use onConflict or --on-conflict with keep or overwrite.',
  noBase:
    'The file does not record which cells were edited, so it may overwrite newer values, such as those of "{ $title }". Export with base=true or --base, or use onConflict or --on-conflict with keep or overwrite.',
  readAsNumber:
    '"{ $column }" is read as numbers, so "{ $cell }" becomes { $number }. Use keepText=true or --keep-text to keep the text.',
  readAsChoice:
    '"{ $cell }" in "{ $column }" is read as the choice "{ $choice }". If they differ, add "{ $cell }" to the choices first.',
  countKept:
    '"{ $column }" stays { $stored }, because the { $cell } in the file equals an earlier count. If you counted { $cell }, enter it in the table.',
  separatorAmbiguous: 'The cells may be separated by another character. Check the columns.',
  mayBeHeadings: 'This row looks like headings, but is read as a record.',
  mayBeRecord: 'This row is read as the headings, but looks like a record.',
  mayBeTotal: 'This row looks like a total, but is read as a record, so sums include it.',
  quotedRow: 'This whole row is in quotes, so it is read as one cell.',
  strayQuote: 'A quote is never closed, and is read as a character.',
  tooManyCells:
    'This row has { $count } cells instead of { $expected }, so its values may be in the wrong columns. A value that contains the separator needs quotes.',
  damagedCharacter: 'A letter in this row is damaged (a byte that is not UTF-8): save the file as CSV UTF-8 or XLSX.',
  keyMissing: 'The column "{ $column }" is empty in this row.',
  duplicateKey: 'Row { $row } has the same "{ $column }": { $key }',
  recordInConflict: '"{ $key }" has { $count } versions: merge them first.',
  notARecord: '"{ $key }" is there already, and is no record.',
  ambiguousName:
    'Several rows begin with the same value, so "{ $key }" may be a different row. Add the rows as new rows, or choose a column with unique names.',
  ambiguousNameOption:
    'Several rows begin with the same value, so "{ $key }" may be a different record. To add the rows, use asNew=true or --as-new. To update records, name a unique column with key or --key.',
  nameMatchesSome:
    '"{ $name }" may be the record { $records }, as spreadsheets write such names: save the file as XLSX, or write the whole name.',
  nameMatchesMany:
    '"{ $name }" may be the record { $records } or another one, as spreadsheets write such names: save the file as XLSX, or write the whole name.',
  quoted: '"{ $name }"',
  either: '{ $first } or { $second }',
  formulaError: '"{ $column }" could not be calculated ({ $error }): mend it in the spreadsheet.',
  cellNotJson: '"{ $column }" is a list or an object here, and its cell is no JSON.',
  ambiguousDate:
    '"{ $column }" is a date here, and "{ $cell }" may be { $first } or { $second }: say which number is the day, or save the file as XLSX.',
  ambiguousNumber:
    '"{ $column }" is a number here, and "{ $cell }" may be { $first } or { $second }: save the file as XLSX.',
  inexactNumber: '"{ $column }" is a number here, and "{ $cell }" is no exact one: save the file as XLSX.',

  exportTooLarge: 'The records come to more than { $mib } MiB: export them as a backup.',
  exportTooManyCells: 'A sheet holds { $rows } rows and { $columns } columns, and this is more.',
  cellTooLong: 'A cell of a workbook holds { $max } characters, and one has { $count }: export as CSV.',
});
