import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('table', {
  cancel: 'Cancel',
  undo: 'Undo',
  retry: 'Try again',
  saveAgain: 'Save again',

  recordsIn: 'Rows in { $folder }',
  loading: 'Reading the rows…',
  loadFailed: 'The rows could not be read',
  noRecords: 'No rows here yet',
  noRecordsText: 'Add a row or a column, or paste cells from a spreadsheet.',
  noRecordsBesideNotes: 'A row has fields with names. Notes and files of this folder are in its list.',
  showList: 'Show the list',
  name: 'Name',
  columnTitleReader: '{ $column }: sort. Alt+← and Alt+→: narrower, wider',
  columnTitle: '{ $column }: sort. Alt+← and Alt+→: narrower, wider; with Shift: to the left, to the right',
  conflict: 'To merge',
  offline: 'Not here now',
  offlineTitle: 'The devices that have it are not here. It fills in when they are.',
  print: 'Print',
  table: 'Table',
  total: 'Total',
  printedPart: '{ $folder }: { $shown } of { $count }',

  recordsShown: `{ $count ->
     [one] { $shown } of 1 row
    *[other] { $shown } of { $count } rows
  }`,
  rowsShown: '{ $shown } of { $count }',
  firstRows: 'The first { $shown } of { $count } rows',
  tableGone: 'This table was deleted, or has not reached this device yet.',
  viewGone: 'This view was deleted, or has not reached this device yet.',
  rows: `{ $count ->
     [one] 1 row
    *[other] { $count } rows
  }`,
  similarShown: 'No exact match, so similar spellings are shown',
  exportShown: 'Save these as Excel…',
  loadingMore: 'Reading on…',
  notRecords: `{ $count ->
     [one] 1 note or file is in the list only
    *[other] { $count } notes and files are in the list only
  }`,
  hiddenFields: `{ $count ->
     [one] 1 more field on the rows’ pages
    *[other] { $count } more fields on the rows’ pages
  }`,
  truncated: 'Only the first { $count } are shown',
  partial: 'Some may be missing: devices that have them are not here',
  stale: 'As last read: { $reason }',

  searchLabel: 'Filter the rows by words',
  searchPlaceholder: 'Filter by words',
  noMatch: 'No row matches',
  noMatchText: '{ $count } rows were looked through.',
  showAll: 'Show all rows',
  filters: 'Filters',
  filterColumn: 'Show only some of { $column }',
  filterTitle: 'Show only',
  untilToday: 'Until today',
  nextDays: 'Next { $count } days',
  from: 'From',
  to: 'To',
  rangeReversed: 'This range ends before it begins, so no row matches.',
  swapEnds: 'Swap start and end',
  notANumber: 'This is no number.',
  findValue: 'Find a value',
  emptyChoice: 'Empty',
  empty: 'empty',
  moreValues: 'and { $count } more: type a part of the one you want',
  me: 'Me',
  clearFilter: 'Show all again',
  removeFilter: 'Take this filter away',
  filterValues: '{ $count } values',
  filterUntil: 'until { $to }',
  filterFrom: 'from { $from }',
  filterRange: '{ $from } to { $to }',

  new: 'New',
  newRow: 'New row',
  newRowIn: 'New row: { $place }',
  newRowInGroup: 'New row in this group (Shift+Enter)',
  add: 'Add',
  numberedColumn: 'Column { $number }',
  pasteTooWide: 'A phone can paste at most { $count } columns.',
  columnsAdded: `{ $count ->
     [one] 1 column added.
    *[other] { $count } columns added.
  }`,
  newRecordTitle: 'New row (n)',
  newRecordName: '{ $column } of a new row',
  cellsAfterLastColumn: `{ $count ->
     [one] 1 cell lies beyond the last column. New columns come in with a spreadsheet.
    *[other] { $count } cells lie beyond the last column. New columns come in with a spreadsheet.
  }`,
  addWithoutCell: `{ $count ->
     [one] Add 1 row without it
    *[other] Add { $count } rows without it
  }`,
  addWithoutCells: `{ $count ->
     [one] Add 1 row without them
    *[other] Add { $count } rows without them
  }`,
  recordsAdded: `{ $count ->
     [one] 1 row added.
    *[other] { $count } rows added.
  }`,
  recordsPartlyAdded: `{ $count ->
     [one] 1 row added. { $failed } not: { $reason }
    *[other] { $count } rows added. { $failed } not: { $reason }
  }`,

  cellLabel: '{ $column } of { $record }',
  fillAll: '<keys/> fills all { $count } cells',
  editDisputed: 'This cell has a conflict. Press Enter to resolve it.',
  editConflict: 'Two people changed this row. Enter leads to merging it.',
  editInRecord: 'This is edited on the row’s page. Enter opens it.',
  unsaved: `{ $count ->
     [one] A change is not saved yet: { $reason }
    *[other] { $count } changes are not saved yet: { $reason }
  }`,

  selected: '{ $count } rows are chosen',
  selectedWithSum: '{ $count } rows are chosen, together { $sum }',
  printLabels: 'Print labels',
  exportSelected: 'Save them as Excel…',
  restoreSelected: 'Go back to a time…',
  changeAll: 'Change a field of all…',
  move: 'Move…',
  delete: 'Delete…',
  clearInstead: 'Only empty their cells',

  changeRecords: `{ $count ->
     [one] Change 1 row
    *[other] Change { $count } rows
  }`,
  pasteCells: `{ $count ->
     [one] Paste 1 cell
    *[other] Paste { $count } cells
  }`,
  changeCells: `{ $count ->
     [one] Change 1 cell
    *[other] Change { $count } cells
  }`,
  field: 'Field',
  newValue: 'New value',
  andMore: 'and { $count } more',
  nothingChanges: 'Nothing changes: it is there already.',
  cellsSkipped: `{ $count ->
     [one] 1 cell stays: to merge first, computed, or edited on the row’s page.
    *[other] { $count } cells stay: to merge first, computed, or edited on the row’s page.
  }`,
  cellsOutside: `{ $count ->
     [one] 1 cell lies beyond the table, or on the name of a row, and is left out. New rows come in with a spreadsheet.
    *[other] { $count } cells lie beyond the table, or on the name of a row, and are left out. New rows come in with a spreadsheet.
  }`,
});
