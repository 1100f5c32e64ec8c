import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('columnControls', {
  findChoice: 'Find or add a choice',
  findPerson: 'Find a person',
  findRecord: 'Search { $folder }',
  addChoice: 'Add “{ $text }”',
  useName: 'Use “{ $text }”',
  /** Typing this word chooses the user. */
  me: 'me',
  clear: 'Clear',
  done: 'Done',
  noChoices: 'Type to add the first choice.',
  noPeople: 'No names yet. Type a name to add someone.',
  noRecords: 'Type a title to create the first row.',
  createRow: 'Create “{ $text }”',
  howToCreate: 'No matching rows. Click Create, or press ↓ then Enter.',
  severalRows: 'Couldn’t link “{ $text }” because several rows match. Select one from the list.',
  noSuchRow: 'Couldn’t find “{ $text }” in { $folder }. Select Create to add it.',
  rowCreated: 'Created “{ $text }” in { $folder }',
  noFolder: 'This column isn’t linked to a table. Choose one in the column header.',
  moreRecords: 'Type to search for more rows.',
  searching: 'Searching…',
  chooseDay: 'Choose date',
  chooseFile: 'Choose file…',
  dropFile: 'Or drop or paste a file here.',
  oneFile: 'This field holds only one file. You selected { $count }.',
  attaching: 'Adding { $name }…',
});
