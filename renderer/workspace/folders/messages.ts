import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('folders', {
  kindNote: 'Note',
  kindChecklist: 'Checklist',
  kindRecord: 'Row',
  kindPicture: 'Image',
  kindFile: 'File',
  kindFolder: 'Folder',
  folder: 'Folder',
  name: 'Name',
  title: 'Title',
  cancel: 'Cancel',
  tryAgain: 'Try again',
  items: 'Items',
  itemsIn: 'Items in { $folder }',
  notesUnit: 'notes',
  parentFolder: 'Parent folder',
  newNote: 'New note',
  showList: 'List view',
  showTable: 'Table view',
  sortBy: `{ $order ->
    [changed] Sort by last edited
   *[title] Sort by title
  }`,
  sortOrder: 'Sort order',
  search: 'Search this folder',
  conflictTitle: 'Conflict',
  conflictLabel: 'Conflict',
  writtenBy: 'Edited by { $name }',
  copiesTitle: 'Show copies (C)',
  copiesKeyHint: 'Press C for details.',
  loading: 'Loading notes…',
  loadFailed: 'Couldn’t load notes',
  stale: 'This list may be out of date. { $reason }',
  partial: 'Some notes may be missing until offline devices reconnect.',
  emptyTitle: 'No notes yet',
  emptyTextAlone: 'Your notes are private until you invite someone.',
  emptyText: 'Notes in this folder sync with your team.',
  notFound: 'No results',
  notFoundText: 'Couldn’t find “{ $query }” in this folder’s titles or content.',
  notFoundYet: 'No results yet',
  notFoundYetText: 'No titles start with “{ $query }”. Notes are still being indexed. Try again in a minute.',
  clearSearch: 'Clear search',
  showAllResults: 'Show all results',
  showMoreResults: 'Show more results',
  moreFound: 'There may be more results. Try a longer search term.',
  resultsPartial: 'Results may be incomplete because some devices didn’t respond.',
  searchIncomplete: 'Still indexing. More results may appear in a minute.',
  picturesInNotes: `{ $count ->
    [one] 1 image used in notes
   *[other] { $count } images used in notes
  }`,
  showPictures: 'Show',
  hidePictures: 'Hide',
  menuCopies: 'Show copies',
  menuDelete: 'Delete…',
  chooseSeveral: 'Select items',
  chooseAll: 'Select all',
  chooseNone: 'Clear selection',
  selection: 'Selected items',
  chosenCount: '{ $count } selected',
  itemCount: `{ $count ->
    [one] 1 item
   *[other] { $count } items
  }`,
  commandGroup: 'Notes and lists',
  commandCopies: 'Show copies of selected note',
  commandMove: 'Rename or move selection',
  commandDelete: 'Delete selection',
  commandRenameFolder: `{ $kind ->
    [table] Rename table
   *[folder] Rename folder
  }`,
  commandDeleteFolder: `{ $kind ->
    [table] Delete table
   *[folder] Delete folder
  }`,
  commandDuplicateTable: 'Duplicate table',
  commandStarTable: 'Add table to favourites',
  commandUnstarTable: 'Remove table from favourites',
  commandCopyTableLink: 'Copy link to table',
  folderMenu: `{ $kind ->
    [table] Table actions
   *[folder] Folder actions
  }`,
  mirrorFolder: 'Mirror to a folder on this computer…',
  removeFolder: 'Remove folder',
  folderRemoved: 'Removed { $folder }',
  folderNotRemoved: 'Couldn’t remove { $folder }. { $reason }',
  newPage: 'New',
  folderPlaceholder: 'Folder name',
  template: 'Template: { $name }',
  templateGone: 'This template no longer exists.',
  templateFailed: 'Couldn’t load the template. { $reason }',
  newKind: `{ $kind ->
    [checklist] New checklist
    [record] New row
    [json] New JSON file
   *[note] New note
  }`,
  inheritedFields: 'Columns: { $fields }',
  titleTaken: '“{ $title }” already exists. <link>Open it</link> or choose another title.',
  addNamesake: 'Add another row with this name',
  titleChanged: 'Named “{ $title }” because “{ $wanted }” already exists.',
  untitled: 'Untitled',
  startWriting: `{ $kind ->
    [checklist] Add item
    [record] Add details…
   *[note] Write something…
  }`,
  moveTitle: 'Rename or move',
  moveManyTitle: 'Move { $count } items',
  renameFolderTitle: 'Rename { $folder }',
  moveOneText: 'Links to this item will keep working.',
  moveManyText: 'The items keep their names, and links to them will keep working.',
  renameFolderText: 'Links to its contents will keep working.',
  joinFolders: 'Merge folders',
  joinFoldersText: 'Or merge the folders to move everything into { $folder }.',
  moveFolderText: 'The folder moves with its contents. Links will keep working.',
  moveToSubfolder: 'New subfolder (optional)',
  sameFolder: 'This folder is selected or already contains these items. Choose another folder.',
  moveIn: 'Location',
  rename: 'Rename',
  move: 'Move',
  deleteOneTitle: 'Delete { $name }?',
  deleteManyTitle: 'Delete { $count } items?',
  deleteOneText:
    'This item will move to the Trash for the whole team. If someone edits it in the meantime, you’ll be asked whether to keep their changes.',
  deleteManyText:
    'These items will move to the Trash for the whole team. If someone edits one in the meantime, you’ll be asked whether to keep their changes.',
  deleteItemsTitle: 'Delete selected items?',
  counting: 'Counting…',
  deleteCount: `{ $count ->
    [0] There are no items to move to the Trash.
    [one] 1 item will move to the Trash for the whole team.
   *[other] { $count } items will move to the Trash for the whole team.
  }`,
  deleteAtLeast: 'At least { $count } items will move to the Trash for the whole team.',
  deleteKeepsFiles: `{ $count ->
    [one] 1 file is used in a note or row elsewhere, and will move to that folder instead.
   *[other] { $count } files are used in notes or rows elsewhere, and will move to those folders instead.
  }`,
  deleteUnchecked:
    'Some notes couldn’t be checked, for example because devices are offline. Images and files that only those notes use will move to the Trash too.',
  deleteFromDisk:
    'The files will also be removed from { $dir } and from your teammates’ mirrors, except for unsynced changes.',
  deletePausesMirrors: 'Mirroring will pause until the folder is restored.',
  deleteMayPauseMirrors:
    'If anyone mirrors this folder, its synced files will be removed from their computer and the mirror will pause.',
  deleteFolderTitle: 'Delete { $folder } and its contents?',
  namesAndMore: '{ $names } and { $count } more',
  delete: 'Delete',
  commandNew: `{ $choice ->
    [bookings] New bookings table
    [table] New table
    [folder] New folder
    [stock] New stock list
    [tasks] New task board
    [service] New service dates table
    [contacts] New contacts table
   *[other] New…
  }`,
  listOptions: 'Sort and select',
  moveTeamText: 'Next, you’ll see a preview and can choose to move or copy.',
  moveToNew: 'New folder…',
  otherTeams: 'Other teams',
  subfolder: 'Subfolder',
  noSubfolder: 'None',
  next: 'Next',
  emptySubfolder: 'This folder is empty',
  emptySubfolderText: 'Add a note or drop files here.',
});
