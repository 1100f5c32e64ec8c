import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableHeading', {
  add: 'Add a column',
  menu: 'Menu of { $column }',
  menuTitle: 'Column menu (Alt+M)',
  edit: 'Edit the column…',
  commandEdit: 'Edit this column',
  rename: 'Rename…',
  useAsTitle: 'Use as the title',
  stopTitle: 'Stop using as the title',
  sortUp: 'Sort ascending',
  sortDown: 'Sort descending',
  group: 'Group by this column',
  ungroup: 'Stop grouping',
  insertLeft: 'Insert a column on the left…',
  insertRight: 'Insert a column on the right…',
  moveLeft: 'Move left',
  moveRight: 'Move right',
  hide: 'Hide',
  restoreColumns: 'Show hidden or deleted columns…',
  delete: 'Delete the column…',

  added: 'Added the column “{ $column }”.',
  edited: 'Changed the column “{ $column }”.',
  renamed: 'Renamed “{ $before }” to “{ $column }”.',
  titled: 'The rows take their titles from “{ $column }”.',
  untitled: 'The rows show their own names again.',
  choicesRenamed: `{ $count ->
     [one] Renamed the choice “{ $from }” to “{ $to }”.
    *[other] Renamed { $count } choices.
  }`,
  renameStopped: 'Renaming was stopped.',
  rowsNotRenamed: 'Some rows still store the previous name: { $reason }',
  moved: 'Moved the column “{ $column }”.',
  hidden: 'The column “{ $column }” is hidden for everybody.',
  hiddenInView: 'The column “{ $column }” is hidden in this view.',
  deleted: 'Deleted the column “{ $column }”.',
  restored: 'The column “{ $column }” is shown again.',
  undone: 'The change of the column is undone.',
  changedSince: 'The column has been changed since, so it stays as it is.',
  changeFailed: 'The column could not be changed: { $reason }',

  close: 'Close',
  save: 'Save',
  addColumn: 'Add the column',
  editTitle: 'Edit “{ $column }”',
  renameTitle: 'Rename “{ $column }”',
  label: 'Name of the column',
  labelMissing: 'Give the column a name.',
  labelTaken: 'There already is a column “{ $column }”.',
  fieldName: 'For programs, the field keeps the name “{ $field }”.',
  kind: 'Kind',
  aboutText: 'Any text, such as a name, a note or a serial number.',
  aboutNumber: 'A measurement or any other number that one types.',
  aboutMoney: 'An amount in one currency, such as a price.',
  aboutCount: 'A stock with − and +. Changes made apart all add up.',
  aboutDate: 'A day, with a reminder if you want one.',
  aboutBoolean: 'A box to tick.',
  aboutChoice: 'One value from a list, such as a status.',
  aboutChoices: 'Any number of values from a list, such as tags.',
  aboutPerson: 'Somebody in the team.',
  aboutLink: 'A row in this or another folder. The link survives renaming.',
  aboutFile: 'A photo, a manual or another file.',
  aboutFormula: 'Computed from other columns, as in a spreadsheet.',
  decimals: 'Decimal places',
  automatic: 'Automatic',
  linkedFolder: 'Folder of the linked rows',
  choices: 'Choices',
  newChoice: 'New choice',
  addChoice: 'Add the choice',
  choiceName: 'Choice { $place }',
  choiceMissing: 'Give each choice a name, or remove it.',
  choiceReserved:
    '“{ $name }” remains a name of the choice “{ $choice }”, because older rows may still have it. Pick another name.',
  choiceTaken: 'There already is a choice “{ $name }”.',
  renameHint: `{ $count ->
     [0] Views, formulas and reminders follow the new name.
     [one] 1 row gets the new name. Views, formulas and reminders follow.
    *[other] { $count } rows get the new name. Views, formulas and reminders follow.
  }`,
  choiceUp: 'Move { $name } up',
  choiceDown: 'Move { $name } down',
  choiceRemove: 'Remove { $name }',
  tooManyValues: 'The column has { $count } different values. Only up to { $max } are proposed as choices.',

  stillLoading: 'The rows are still being read…',
  misfits: `{ $count ->
     [one] 1 value does not fit this kind. It is kept and marked.
    *[other] { $count } values do not fit this kind. They are kept and marked.
  }`,
  convert: `{ $count ->
     [one] Convert the 1 value that can be converted exactly. A preview comes first.
    *[other] Convert the { $count } that can be converted exactly. A preview comes first.
  }`,
  convertTitle: 'Convert the values of “{ $column }”',
  valuesCovered: `{ $count ->
     [one] 1 stored value stays in its row, but the table shows the result of the formula.
    *[other] { $count } stored values stay in their rows, but the table shows the results of the formula.
  }`,

  deleteTitle: 'Delete “{ $column }”?',
  deleteText:
    'The column leaves the table, the forms and exported spreadsheets for everybody. Its values stay in the rows, so you can bring it back.',
  clearValues: `{ $count ->
     [one] Also remove its 1 value from the row
    *[other] Also remove its { $count } values from the rows
  }`,
  deleteColumn: 'Delete the column',
  clearTitle: 'Remove the values of “{ $column }”',
  restoreTitle: 'Hidden and deleted columns',
  isHidden: 'hidden',
  isDeleted: 'deleted',
  show: 'Show',
  showColumn: 'Show { $column }',
});
