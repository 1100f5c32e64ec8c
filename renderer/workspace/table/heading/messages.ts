import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableHeading', {
  add: 'Add column',
  menu: 'Options for { $column }',
  menuTitle: 'Column options (Alt+M)',
  edit: 'Edit column…',
  commandEdit: 'Edit this column',
  rename: 'Rename…',
  useAsTitle: 'Use as title',
  stopTitle: 'Stop using as title',
  sortUp: 'Sort ascending',
  sortDown: 'Sort descending',
  group: 'Group by this column',
  ungroup: 'Remove grouping',
  insertLeft: 'Insert column left…',
  insertRight: 'Insert column right…',
  moveLeft: 'Move left',
  moveRight: 'Move right',
  hide: 'Hide',
  restoreColumns: 'Show hidden or deleted columns…',
  delete: 'Delete column…',

  added: 'Added column “{ $column }”.',
  edited: 'Updated column “{ $column }”.',
  renamed: 'Renamed “{ $before }” to “{ $column }”.',
  titled: '“{ $column }” is now the title column.',
  untitled: 'Rows now use their own names as titles.',
  choicesRenamed: `{ $count ->
    [one] Renamed choice “{ $from }” to “{ $to }”.
   *[other] Renamed { $count } choices.
  }`,
  renameStopped: 'Renaming stopped.',
  rowsNotRenamed: 'Some rows still use the old name. { $reason }',
  moved: 'Moved column “{ $column }”.',
  hidden: 'Column “{ $column }” hidden for everyone.',
  hiddenInView: 'Column “{ $column }” hidden in this view.',
  deleted: 'Deleted column “{ $column }”.',
  restored: 'Column “{ $column }” is visible again.',
  undone: 'Column change undone.',
  changedSince: 'Couldn’t undo because the column has changed in the meantime.',
  changeFailed: 'Couldn’t update the column. { $reason }',

  close: 'Close',
  save: 'Save',
  addColumn: 'Add column',
  editTitle: 'Edit “{ $column }”',
  renameTitle: 'Rename “{ $column }”',
  label: 'Column name',
  labelMissing: 'Enter a column name.',
  labelTaken: 'A column named “{ $column }” already exists.',
  fieldName: 'The field name in the API stays “{ $field }”.',
  kind: 'Type',
  decimals: 'Decimal places',
  automatic: 'Automatic',
  multipleFiles: 'Allow multiple files',
  multiplePeople: 'Allow multiple people',
  linkedFolder: 'Linked table',
  choices: 'Choices',
  newChoice: 'New choice',
  addChoice: 'Add choice',
  choiceName: 'Choice { $place }',
  choiceMissing: 'Enter a name for each choice, or remove empty ones.',
  choiceReserved:
    '“{ $name }” is a previous name of “{ $choice }” that older rows may still use. Enter a different name.',
  choiceTaken: 'A choice named “{ $name }” already exists.',
  renameHint: `{ $count ->
    [0] Views, formulas and reminders will use the new name.
    [one] { $count } row will be updated, along with views, formulas and reminders.
   *[other] { $count } rows will be updated, along with views, formulas and reminders.
  }`,
  choiceUp: 'Move { $name } up',
  choiceDown: 'Move { $name } down',
  choiceRemove: 'Remove { $name }',
  tooManyValues:
    'This column has { $count } different values. Choices are suggested only for columns with up to { $max }.',

  stillLoading: 'Loading rows…',
  misfits: `{ $count ->
    [one] { $count } value doesn’t match this type and will be kept and flagged.
   *[other] { $count } values don’t match this type and will be kept and flagged.
  }`,
  convert: `{ $count ->
    [one] Convert { $count } compatible value (you’ll see a preview first)
   *[other] Convert { $count } compatible values (you’ll see a preview first)
  }`,
  convertTitle: 'Convert values in “{ $column }”',
  valuesCovered: `{ $count ->
    [one] { $count } existing value will be kept, but the table will show the formula’s result instead.
   *[other] { $count } existing values will be kept, but the table will show the formula’s results instead.
  }`,

  deleteTitle: 'Delete “{ $column }”?',
  deleteText:
    'This removes the column from the table, forms and exported spreadsheets for everyone. Its values are kept, so you can restore it later.',
  clearValues: `{ $count ->
    [one] Also clear { $count } value in this column
   *[other] Also clear { $count } values in this column
  }`,
  deleteColumn: 'Delete column',
  clearTitle: 'Clear values in “{ $column }”',
  restoreTitle: 'Hidden and deleted columns',
  isHidden: 'Hidden',
  isDeleted: 'Deleted',
  show: 'Show',
  showColumn: 'Show { $column }',
});
