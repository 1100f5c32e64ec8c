import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('folders', {
  kindNote: 'Note',
  kindChecklist: 'Checklist',
  kindRecord: 'Record',
  kindPicture: 'Picture',
  kindFile: 'File',
  kindFolder: 'Folder',
  folder: 'Folder',
  name: 'Name',
  title: 'Title',
  cancel: 'Cancel',
  tryAgain: 'Try again',
  notes: 'Notes',
  notesIn: 'Notes in { $folder }',
  notesUnit: 'notes',
  parentFolder: 'Folder above',
  newNote: 'New note',
  showList: 'Show as a list',
  showTable: 'Show as a table',
  sortBy: `{ $order ->
    [changed] Sort by last change
   *[title] Sort by title
  }`,
  sortOrder: 'Order',
  search: 'Find in this folder',
  conflictTitle: 'To merge',
  conflictLabel: 'to merge',
  writtenBy: 'Written by { $name }',
  copiesTitle: 'Where its copies are (c)',
  copiesKeyHint: 'Where they are: c',
  loading: 'Reading the notes…',
  loadFailed: 'The notes could not be read',
  stale: 'As last read: { $reason }',
  partial: 'Some notes may be missing: they are on devices that are away now. They show up here by themselves.',
  emptyTitle: 'Nothing here yet',
  emptyTextAlone: 'What you write here is private, unless you invite somebody.',
  emptyText: "What you write here is on your teammates' devices a moment later.",
  notFound: 'Nothing found',
  notFoundText: 'No title in this folder has “{ $query }” in it, and none of its texts on this device.',
  notFoundYet: 'Nothing found yet',
  notFoundYetText: 'No title begins with “{ $query }”. Not all texts can be searched yet: try again in a minute.',
  clearSearch: 'Show all notes',
  showAllResults: 'Show all results',
  showMoreResults: 'Show more results',
  moreFound: 'There may be more results. Type a longer word to find them.',
  searchIncomplete: 'Not all texts can be searched yet: there may be more in a minute.',
  picturesInNotes: `{ $count ->
    [one] One picture is in notes
   *[other] { $count } pictures are in notes
  }`,
  showPictures: 'List',
  hidePictures: 'Leave out',
  menuCopies: 'Where its copies are',
  menuDelete: 'Delete…',
  chooseSeveral: 'Choose several',
  chooseAll: 'Choose all',
  chooseNone: 'Stop choosing',
  selection: 'Chosen items',
  chosenCount: '{ $count } chosen',
  itemCount: `{ $count ->
    [one] 1 item
   *[other] { $count } items
  }`,
  commandGroup: 'Notes & lists',
  commandCopies: 'Where the copies of the chosen note are',
  commandMove: 'Rename or move what is chosen',
  commandDelete: 'Delete what is chosen',
  commandRenameFolder: `{ $kind ->
    [table] Rename this table
   *[folder] Rename this folder
  }`,
  commandDeleteFolder: `{ $kind ->
    [table] Delete this table
   *[folder] Delete this folder
  }`,
  commandDuplicateTable: 'Duplicate this table',
  commandStarTable: 'Add this table to favourites',
  commandUnstarTable: 'Remove this table from favourites',
  commandCopyTableLink: 'Copy link to this table',
  folderMenu: `{ $kind ->
    [table] Table actions
   *[folder] Folder actions
  }`,
  mirrorFolder: 'Keep in step with a folder on this computer…',
  removeFolder: 'Remove this folder',
  folderRemoved: '{ $folder } is gone.',
  folderNotRemoved: '{ $folder } stays. { $reason }',
  newPage: 'New',
  folderPlaceholder: 'Name of the folder',
  template: 'Template: { $name }',
  templateGone: 'This template no longer exists.',
  templateFailed: 'The template could not be read. { $reason }',
  newKind: `{ $kind ->
    [checklist] New checklist
    [record] New row
    [json] New JSON file
   *[note] New note
  }`,
  inheritedFields: 'Columns: { $fields }',
  titleTaken: 'There is a “{ $title }” here already. <link>Open it</link>, or give this one another title.',
  addNamesake: 'Add another row with this name',
  titleChanged: 'There is a “{ $wanted }” already, so this one is “{ $title }”.',
  startWriting: 'Write',
  moveTitle: 'Rename or move',
  moveManyTitle: 'Move { $count } items',
  renameFolderTitle: 'Rename { $folder }',
  moveOneText: 'Links to it follow.',
  moveManyText: 'They keep their names, and links to them follow.',
  renameFolderText: 'Links to what is in it keep working.',
  joinFolders: 'Join folders',
  joinFoldersText: 'Or join the two: all that is in this folder moves into { $folder }.',
  moveFolderText: 'All that is in it goes along, and links to it follow.',
  moveToSubfolder: 'New subfolder, if any',
  sameFolder: 'They are in this folder, or it is one of them. Choose another one.',
  moveIn: 'In',
  rename: 'Rename',
  move: 'Move',
  deleteOneTitle: 'Delete { $name }?',
  deleteManyTitle: 'Delete { $count } records?',
  deleteOneText:
    'It goes to the trash, on every device of the team. What somebody writes in it meanwhile is not lost: you are asked which of the two counts.',
  deleteManyText:
    'They go to the trash, on every device of the team. What somebody writes in one of them meanwhile is not lost: you are asked which of the two counts.',
  deleteItemsTitle: 'Delete what is chosen?',
  counting: 'Counting…',
  deleteCount: `{ $count ->
    [one] 1 item goes to the trash, on every device of the team.
   *[other] { $count } items go to the trash, on every device of the team.
  }`,
  deleteAtLeast: 'At least { $count } items go to the trash, on every device of the team.',
  deleteFolderTitle: 'Delete { $folder } and all that is in it?',
  namesAndMore: '{ $names } and { $count } more',
  delete: 'Delete',
  commandNew: `{ $choice ->
    [bookings] New table of bookings
    [table] New table
    [folder] New folder
    [stock] New stock list
    [tasks] New task board
    [service] New table of service dates
    [contacts] New table of contacts
   *[other] New…
  }`,
  listOptions: 'Sort and choose',
  moveTeamText: 'You see a preview first, and can also copy.',
  moveToNew: 'A new folder…',
  otherTeams: 'Other teams',
  subfolder: 'Subfolder',
  noSubfolder: 'None',
  next: 'Next',
});
