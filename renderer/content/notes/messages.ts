import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('notes', {
  property_tags: 'Tags',
  property_created: 'Created',
  property_updated: 'Changed',
  property_source: 'Source',
  property_author: 'Author',
  property_reminder: 'Reminder',
  property_color: 'Colour',
  heading1: 'Heading 1',
  heading1Detail: 'title',
  heading2: 'Heading 2',
  heading2Detail: 'heading',
  heading3: 'Heading 3',
  heading3Detail: 'small heading',
  list: 'List',
  listDetail: 'bullets',
  numberedList: 'Numbered list',
  numberedListDetail: '1. 2. 3.',
  taskList: 'List to tick off',
  taskListDetail: 'to do',
  quote: 'Quote',
  table: 'Table',
  tableDetail: 'rows and columns',
  code: 'Code',
  codeDetail: 'lines as they are',
  newNote: 'New note “{ $name }”',
  noteMissing: 'There is no “{ $name }” yet. Write, and it is there.',
  sectionMissing: 'This note has no section “{ $name }”.',
  embedGone: 'This note was deleted.',
  stillIndexing: 'This device is still reading its notes and has not found “{ $name }” yet. Try again in a moment.',
  deadLink: 'This link leads nowhere.',
  done: 'Done',
  removed: 'gone:',
  added: 'new:',
  adding: 'Adding { $name }…',
  picturesLinked: `{ $count ->
    [one] One picture stays on its web page, with a link in the note.
   *[other] { $count } pictures stay on their web page, with links in the note.
  }`,
  picturesMissing: `{ $count ->
    [one] One picture did not come along with the text.
   *[other] { $count } pictures did not come along with the text.
  }`,
  copyPictureAlone: `{ $count ->
    [one] To keep it here, copy the picture by itself.
   *[other] To keep one here, copy the picture by itself.
  }`,
  addRow: 'Row below',
  addColumn: 'Column to the right',
  removeRow: 'Remove row',
  removeColumn: 'Remove column',
  column: 'Column { $column }',
  headerCell: 'Name of column { $column }',
  cell: '{ $name }, row { $row }',
  lineAboveTable: 'A new line above the table',
  lineBelowTable: 'A new line below the table',
});
