import { translator } from '../i18n/translator.ts';

export const t = translator('formula', {
  unexpected: 'Unexpected “{ $text }”.',
  valueMissing: 'A value is missing here.',
  quoteOpen: 'Missing closing quotation mark.',
  bracketOpen: 'Missing closing bracket after the column name.',
  parenthesisOpen: 'Missing closing parenthesis.',
  decimalComma: 'Use a decimal point, as in 1.5.',
  mixedSeparators: 'Separate arguments with either commas or semicolons, and use a decimal point in numbers.',

  probablyMeant: 'Suggested formula: { $formula }',
  unquotedDate: 'Without quotation marks, { $text } is a subtraction, not a date.',
  quotedName: 'In quotation marks, “{ $name }” is text, not a column.',
  chainedComparison: 'Comparisons can’t be chained. Combine them with AND.',
  comparedDate: '{ $name } is a date, but { $text } isn’t. Use a format such as "2027-12-31".',
  comparedNumber: '{ $name } is a number, but { $text } isn’t. Use a format such as 1234.5.',
  comparedBoolean: '{ $name } is TRUE or FALSE, but { $text } is neither.',
  comparedChoice: '{ $text } isn’t a choice in { $name }. Valid choices: { $choices }.',
  keyBeforeTitle:
    '“{ $text }” is the key of a linked row, so other rows with that title don’t equal it. Compare the title to include them, or use KEY.',
  timeAfterDay:
    'A time with a zone is greater than the text "{ $text }", even on that day. Use a date to compare days.',
  ambiguousColumn: 'Several columns are named “{ $name }”, so the first is used. Use one of these instead: { $names }.',

  unknownColumn: 'There is no column “{ $name }”.',
  deletedColumn: 'The column “{ $name }” was deleted.',
  notLink: '“{ $name }” isn’t a link column.',
  keyNeedsLink: 'The argument of KEY must be a link column, as in KEY(Supplier).',
  deletedRecord: 'The row linked in “{ $name }” was deleted.',
  unavailableRecord: 'The row linked in “{ $name }” isn’t available yet.',
  unknownFunction: 'Unknown function { $name }.',
  argumentCount: 'Wrong number of arguments. Use { $signature }.',
  cycle: 'Circular reference: { $path }.',
  linkCycle: '“{ $name }” has a circular reference through linked rows.',

  divisionByZero: 'The formula divides by zero.',
  notNumber: '“{ $text }” is not a number.',
  notDate: '“{ $text }” is not a date.',
  notBoolean: '“{ $text }” is neither TRUE nor FALSE.',
  notPlain: '“{ $name }” contains nested data, which a formula cannot use.',
  notComparable: '“{ $left }” cannot be compared with “{ $right }”.',
  notFound: 'The text does not contain “{ $text }”.',
  noCondition: 'None of the conditions is true.',
  numberRange: 'The result is too large or is not a real number.',
  dateRange: 'The date is outside the years 1 to 9999.',
  argumentRange: '“{ $text }” is out of range for this argument.',

  unknownTable: 'Couldn’t find a table named “{ $name }” that has a link column.',
  rollupColumn: 'Add a dot and a column name, as in Stock[Supplier].Price.',
  rollupAlone:
    'Close the parenthesis here. To calculate a value for each linked row, add a formula column to that table.',
  rowsLoading: 'Loading linked rows…',
  rowsIncomplete: 'Some linked rows may be unavailable. The result will appear once they load.',
  linkPending:
    'The row linked in “{ $name }” hasn’t synced to this device yet. Try again later, or select the row again.',
  inRow: 'In “{ $name }”: { $reason }',
  tooManyRows: 'Formulas can use linked tables with up to { $rows } rows and { $chars } characters.',
  tooManyTableSteps:
    'This table’s formulas share a limit of { $max } steps for linked rows, and this one exceeds its share. Remove or simplify some formulas.',

  tooLong: 'A formula can have at most { $max } characters.',
  tooDeep: 'A formula can have at most { $max } levels of parentheses.',
  chainTooLong: 'A chain of dependent formulas can be at most { $max } formulas long.',
  tooManySteps: 'The formula exceeds the limit of { $max } steps.',
  textTooLong: 'Text in a formula is limited to { $max } characters.',
});
