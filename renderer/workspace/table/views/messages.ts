import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableViews', {
  view: 'View',
  views: 'Views',
  all: 'All',
  options: 'View options',
  viewMenu: 'View commands',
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
  onCards: 'On the cards',
  lanesBy: 'Lanes by',
  daysBy: 'Days by',

  groupBy: 'Group by',
  noGroups: 'No groups',
  optionsCommand: 'Group rows or choose columns…',
  colourRows: 'Colour rows…',
  summary: 'Summary…',
  summaryOf: 'Summary of { $column }',
  summaryHint: 'It appears below the column and for each group, in every view.',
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
    [one] { $name }: { $sum }, without 1 value that is not a number
   *[other] { $name }: { $sum }, without { $leftOut } values that are not numbers
  }`,
  number: '{ $count }',
  records: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,

  changed: 'Changed',
  save: 'Save',
  reset: 'Reset',
  openView: 'Open the view “{ $name }”',
  saveAsView: 'Save as new view…',
  saveView: 'Save the view for everybody',
  resetView: 'Reset the view',
  renameView: 'Rename the view…',
  duplicateView: 'Duplicate the view',
  deleteView: 'Delete the view',
  newViewTitle: 'New view',
  renameViewTitle: 'Rename the view',
  savedHintAlone: 'The view becomes a tab of this table.',
  sharedHint: 'Everybody in the team sees this view.',
  name: 'Name',
  nameMissing: 'A view needs a name.',
  nameTooLong: 'A name has at most { $count } characters.',
  nameTaken: 'Another view has this name.',
  viewsChanged: 'Changed the views',
  viewSaved: 'The view “{ $name }” is saved.',
  viewDeleted: 'The view “{ $name }” is deleted.',
  viewGone: 'The view “{ $name }” no longer exists.',
  notSaved: 'The change was not saved: { $reason }',
  filtersSuspended: `{ $count ->
    [one] The filter on { $columns } is off, because the column was deleted or changed its kind.
   *[other] The filters on { $columns } are off, because the columns were deleted or changed their kind.
  }`,
  removeFromView: 'Remove from the view',

  noChoiceColumn: 'A board needs a choice column',
  noChoiceText: 'Each choice becomes a lane. Add a column, or change a column’s kind to Choice in its heading.',
  addChoiceColumn: 'Add a status column',
  noDateColumn: 'A calendar needs a date column',
  noDateText: 'Each row appears on its day. Add a column, or change a column’s kind to Date in its heading.',
  addDateColumn: 'Add a date column',
  columnAdded: 'The column “{ $name }” is added.',
  statusColumn: 'Status',
  dateColumn: 'Date',
  toDo: 'To do',
  inProgress: 'In progress',
  done: 'Done',
});
