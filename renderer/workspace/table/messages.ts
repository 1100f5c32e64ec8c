import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('table', {
  cancel: 'Cancel',
  undo: 'Undo',
  retry: 'Try again',
  saveAgain: 'Save again',

  recordsIn: 'Rows in { $folder }',
  loading: 'Loading rows…',
  loadFailed: 'Couldn’t load rows',
  noRecords: 'No rows yet',
  noRecordsText: 'Add a row or a column, or paste cells from a spreadsheet.',
  noRecordsBesideNotes: 'Notes and files in this folder appear in the list view.',
  showList: 'Show list',
  name: 'Name',
  columnTitleReader: 'Sort by { $column }. Alt+←/→ to resize.',
  columnTitle: 'Sort by { $column }. Alt+←/→ to resize, Alt+Shift+←/→ to move.',
  conflict: 'Conflict',
  offline: 'Unavailable',
  offlineTitle: 'This row will load when a device that stores it is online.',
  print: 'Print',
  table: 'Table',
  total: 'Total',
  printedPart: '{ $folder }: { $shown } of { $count }',

  recordsShown: `{ $count ->
     [one] { $shown } of 1 row
    *[other] { $shown } of { $count } rows
  }`,
  rowsShown: '{ $shown } of { $count }',
  firstRows: 'First { $shown } of { $count } rows',
  tableGone: 'This table was deleted or hasn’t synced to this device yet.',
  viewGone: 'This view was deleted or hasn’t synced to this device yet.',
  rows: `{ $count ->
     [one] 1 row
    *[other] { $count } rows
  }`,
  similarShown: 'No exact matches. Showing similar results',
  exportShown: 'Export to Excel…',
  loadingMore: 'Loading more…',
  notRecords: `{ $count ->
    [one] { $count } note or file appears only in the list view
   *[other] { $count } notes and files appear only in the list view
  }`,
  hiddenFields: `{ $count ->
    [one] { $count } more field shown when you open a row
   *[other] { $count } more fields shown when you open a row
  }`,
  truncated: 'Showing only the first { $count } rows',
  partial: 'Some rows may be missing because devices are offline',
  stale: 'These rows may be out of date. { $reason }',

  searchLabel: 'Search rows',
  searchPlaceholder: 'Search rows',
  noMatch: 'No matching rows',
  noMatchText: `{ $count ->
    [one] Searched { $count } row.
   *[other] Searched { $count } rows.
  }`,
  showAll: 'Show all rows',
  filters: 'Filters',
  filterColumn: 'Filter by { $column }',
  filterTitle: 'Filter',
  untilToday: 'Today or earlier',
  nextDays: 'Next { $count } days',
  from: 'From',
  to: 'To',
  rangeReversed: 'No rows match because the range ends before it starts.',
  swapEnds: 'Swap start and end',
  notANumber: 'Enter a number.',
  findValue: 'Search values',
  emptyChoice: 'Empty',
  empty: 'empty',
  moreValues: '{ $count } more. Search to narrow the list.',
  me: 'Me',
  clearFilter: 'Clear filter',
  removeFilter: 'Remove filter',
  filterValues: '{ $count } values',
  filterUntil: 'up to { $to }',
  filterFrom: 'from { $from }',
  filterRange: '{ $from } to { $to }',

  new: 'New',
  newRow: 'New row',
  newRowIn: 'New row: { $place }',
  newRowInGroup: 'New row in this group (Shift+Enter)',
  add: 'Add',
  numberedColumn: 'Column { $number }',
  pasteTooWide: 'You can paste up to { $count } columns on a phone.',
  columnsAdded: `{ $count ->
     [one] 1 column added.
    *[other] { $count } columns added.
  }`,
  newRecordTitle: 'New row (n)',
  newRecordName: '{ $column } for new row',
  cellsAfterLastColumn: `{ $count ->
    [one] { $count } cell doesn’t fit in the existing columns. Import a spreadsheet to add columns.
   *[other] { $count } cells don’t fit in the existing columns. Import a spreadsheet to add columns.
  }`,
  addWithoutCell: `{ $count ->
    [one] Add { $count } row without this cell
   *[other] Add { $count } rows without this cell
  }`,
  addWithoutCells: `{ $count ->
    [one] Add { $count } row without these cells
   *[other] Add { $count } rows without these cells
  }`,
  recordsAdded: `{ $count ->
     [one] 1 row added.
    *[other] { $count } rows added.
  }`,
  recordsPartlyAdded: `{ $count ->
    [one] { $count } row added. Couldn’t add { $failed } more. { $reason }
   *[other] { $count } rows added. Couldn’t add { $failed } more. { $reason }
  }`,

  cellLabel: '{ $column } of { $record }',
  fillAll: '<keys/> fills all { $count } cells',
  editDisputed: 'This cell has a conflict. Press Enter to resolve it.',
  editConflict: 'This row has a conflict. Press Enter to resolve it.',
  editInRecord: 'Press Enter to open the row and edit this field.',
  unsaved: `{ $count ->
    [one] { $count } change isn’t saved yet. { $reason }
   *[other] { $count } changes aren’t saved yet. { $reason }
  }`,

  selected: `{ $count ->
    [one] { $count } row selected
   *[other] { $count } rows selected
  }`,
  selectedWithSum: `{ $count ->
    [one] { $count } row selected · Sum: { $sum }
   *[other] { $count } rows selected · Sum: { $sum }
  }`,
  printLabels: 'Print labels',
  exportSelected: 'Export to Excel…',
  restoreSelected: 'Restore to an earlier time…',
  changeAll: 'Edit field…',
  move: 'Move…',
  delete: 'Delete…',
  clearInstead: 'Clear cells instead',

  changeRecords: `{ $count ->
    [one] Edit { $count } row
   *[other] Edit { $count } rows
  }`,
  pasteCells: `{ $count ->
     [one] Paste 1 cell
    *[other] Paste { $count } cells
  }`,
  changeCells: `{ $count ->
    [one] Update { $count } cell
   *[other] Update { $count } cells
  }`,
  field: 'Field',
  newValue: 'New value',
  andMore: 'and { $count } more',
  nothingChanges: 'No cells will change.',
  cellsSkipped: `{ $count ->
    [one] { $count } cell will be skipped because it’s in conflict, calculated, or editable only in the opened row.
   *[other] { $count } cells will be skipped because they’re in conflict, calculated, or editable only in the opened row.
  }`,
  cellsOutside: `{ $count ->
    [one] { $count } cell outside the table or in the name column will be skipped. Import a spreadsheet to add rows.
   *[other] { $count } cells outside the table or in the name column will be skipped. Import a spreadsheet to add rows.
  }`,
});
