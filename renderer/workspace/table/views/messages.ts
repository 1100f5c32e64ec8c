import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableViews', {
  view: 'View',
  views: 'Views',
  all: 'All',
  options: 'View options',
  viewMenu: 'View actions',
  layout: 'Layout',
  table: 'Table',
  board: 'Board',
  calendar: 'Calendar',
  showAs: `{ $layout ->
    [board] Show as board
    [calendar] Show as calendar
   *[table] Show as table
  }`,
  columns: 'Columns',
  onCards: 'Card fields',
  lanesBy: 'Group by',
  daysBy: 'Date column',

  groupBy: 'Group by',
  noGroups: 'None',
  optionsCommand: 'Group rows or choose columns…',
  colourRows: 'Row colours…',
  summary: 'Summary…',
  summaryOf: 'Summary of { $column }',
  summaryHint: 'Shown below the column and for each group, in every view.',
  summaryName: `{ $summary ->
    [sum] Sum
    [average] Average
    [min] Lowest
    [max] Highest
    [filled] Filled
    [empty] Empty
   *[other] None
  }`,
  summaryShort: `{ $summary ->
    [average] Avg
    [min] Min
    [max] Max
    [filled] Filled
   *[other] Empty
  }`,
  sum: `{ $leftOut ->
    [0] { $name }: { $sum }
    [one] { $name }: { $sum }, excluding { $leftOut } non-numeric value
   *[other] { $name }: { $sum }, excluding { $leftOut } non-numeric values
  }`,
  number: '{ $count }',
  records: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,

  filter: 'Filter',
  filterBy: 'Filter by',
  changed: 'Unsaved changes',
  save: 'Save',
  reset: 'Reset',
  openView: 'Open view “{ $name }”',
  saveAsView: 'Save as new view…',
  saveView: 'Save view for everyone',
  resetView: 'Reset view',
  renameView: 'Rename view…',
  duplicateView: 'Duplicate view',
  deleteView: 'Delete view',
  newViewTitle: 'New view',
  renameViewTitle: 'Rename view',
  savedHintAlone: 'This view will appear as a tab in the table.',
  sharedHint: 'Everyone in the team can see this view.',
  name: 'Name',
  nameMissing: 'Enter a view name.',
  nameTooLong: 'Use { $count } characters or fewer.',
  nameTaken: 'A view with this name already exists.',
  viewsChanged: 'Updated views',
  viewSaved: 'Saved view “{ $name }”.',
  viewDeleted: 'Deleted view “{ $name }”.',
  viewGone: 'The view “{ $name }” no longer exists.',
  notSaved: 'Couldn’t save the change. { $reason }',
  filtersSuspended: `{ $count ->
    [one] The filter on { $columns } is turned off because the column was deleted or changed type.
   *[other] The filters on { $columns } are turned off because the columns were deleted or changed type.
  }`,
  removeFromView: 'Remove from view',

  noChoiceColumn: 'A board needs a choice column',
  noChoiceText: 'Each choice becomes a lane. Add a column, or change a column’s type to Choice from its header.',
  addChoiceColumn: 'Add status column',
  noDateColumn: 'A calendar needs a date column',
  noDateText: 'Each row appears on its date. Add a column, or change a column’s type to Date from its header.',
  addDateColumn: 'Add date column',
  columnAdded: 'Added column “{ $name }”.',
  statusColumn: 'Status',
  dateColumn: 'Date',
  toDo: 'To do',
  inProgress: 'In progress',
  done: 'Done',
});
