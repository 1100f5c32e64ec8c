import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('importing', {
  title: 'Import',
  chooseHint: 'Choose files or a folder, or drop them here. You see what will come before anything is written.',
  sourceName: `{ $source ->
    [notion] Notion
    [evernote] Evernote
    [joplin] Joplin
    [keep] Google Keep
    [word] Word
    [sheets] Spreadsheets
    [backup] Ringleaf
   *[markdown] Obsidian, Logseq
  }`,
  sourceFile: `{ $source ->
    [notion] The zip of “Markdown & CSV”
    [evernote] .enex files
    [joplin] A .jex file
    [keep] The zip from Google Takeout
    [word] .docx documents
    [sheets] CSV, Excel or ODS
    [backup] An export or a backup
   *[markdown] Any folder of notes and files, or its zip
  }`,
  howToExport: 'How to export',
  chooseFiles: 'Choose files…',
  chooseFolder: 'Choose a folder…',
  chooseAgain: 'Choose another…',
  cancel: 'Cancel',
  close: 'Close',

  askTitle: 'Import, or keep as a file?',
  askWord:
    'Importing turns a Word document into a note with its text, tables and pictures. Fonts and page layout do not come along.',
  askArchive: 'Importing brings in the notes, pictures and files that are inside. You see a preview first.',
  askKeep: 'A file that you keep goes into “{ $folder }” unchanged.',
  keepFiles: `{ $count ->
    [one] Keep as a file
   *[other] Keep as files
  }`,
  importContent: 'Import…',

  lookingThrough: 'Looking through the files',
  nothingWrittenYet: 'Nothing is written yet.',
  sent: `{ $count ->
    [one] { $size } read, 1 file
   *[other] { $size } read, { $count } files
  }`,
  read: `{ $count ->
    [one] 1 item checked
   *[other] { $count } items checked
  }`,
  nameAndMore: '{ $name } and { $count } more',
  app: `{ $app ->
    [notion] From Notion
    [evernote] From Evernote
    [joplin] From Joplin
    [keep] From Google Keep
    [word] From Word
    [ringleaf] From Ringleaf
   *[files] Notes and files
  }`,
  confirm: 'Import this?',
  target: 'Where it goes',
  ownFolder: 'Its own folder',
  ownFolderDetail: 'Listed in the menu',
  openFolder: 'This folder',
  newFolder: 'Into the new folder',
  existingFolder: 'Into the existing folder',
  notes: `{ $count ->
    [one] 1 note
   *[other] { $count } notes
  }`,
  pictures: `{ $count ->
    [one] 1 picture
   *[other] { $count } pictures
  }`,
  files: `{ $count ->
    [one] 1 file
   *[other] { $count } files
  }`,
  records: `{ $count ->
    [one] 1 record
   *[other] { $count } records
  }`,
  tables: `{ $count ->
    [one] 1 table
   *[other] { $count } tables
  }`,
  size: '{ $size } in all',
  tableFolders: `{ $count ->
    [one] The table is the folder { $names }.
   *[other] Each table is a folder: { $names }.
  }`,
  otherFolders: `{ $count ->
    [one] Items go back into the folder that they came from: { $names }.
   *[other] Items go back into the folders that they came from: { $names }.
  }`,
  willReplace: `{ $count ->
    [one] 1 item replaces one with the same name. The earlier version stays in its history.
   *[other] { $count } items replace others with the same name. The earlier versions stay in their history.
  }`,
  thereAlready: `{ $count ->
    [one] 1 item is there already, and stays as it is.
   *[other] { $count } items are there already, and stay as they are.
  }`,
  editedSince: `{ $count ->
    [one] 1 item was edited here since, and keeps its changes.
   *[other] { $count } items were edited here since, and keep their changes.
  }`,
  bringBack: 'Replace later changes with these files',
  allThere: 'All of it is there already. There is nothing to import.',
  empty: 'There is nothing in it to import.',
  import: 'Import',

  nameLanguage: 'Language of the file names',
  nameExamples: 'If these names look wrong, choose another language: { $names }',
  codePage: `{ $page ->
    [cp850] Western European
    [cp437] English (United States)
    [cp852] Central European
    [cp866] Cyrillic
    [cp932] Japanese
    [cp936] Chinese (simplified)
    [cp949] Korean
   *[cp950] Chinese (traditional)
  }`,
  leftOut: 'Left out',
  leftOut_truncated: `{ $count ->
    [one] 1 file ends too early, so its last notes are missing. Export it again.
   *[other] { $count } files end too early, so their last notes are missing. Export them again.
  }`,
  leftOut_damaged: `{ $count ->
    [one] 1 item cannot be read: it is damaged or locked, or access is denied
   *[other] { $count } items cannot be read: they are damaged or locked, or access is denied
  }`,
  leftOut_encrypted: `{ $count ->
    [one] 1 item is locked with a password
   *[other] { $count } items are locked with a password
  }`,
  leftOut_missing: `{ $count ->
    [one] 1 picture, attachment or linked note is missing from the export
   *[other] { $count } pictures, attachments or linked notes are missing from the export
  }`,
  leftOut_size: `{ $count ->
    [one] 1 file is too large
   *[other] { $count } files are too large
  }`,
  leftOut_name: `{ $count ->
    [one] 1 item has a name that is too long or not allowed
   *[other] { $count } items have names that are too long or not allowed
  }`,
  leftOut_unsupported: `{ $count ->
    [one] 1 item is of a kind that Ringleaf does not have
   *[other] { $count } items are of kinds that Ringleaf does not have
  }`,
  leftOut_placeholder: `{ $count ->
    [one] 1 file is only in the cloud. Download it first.
   *[other] { $count } files are only in the cloud. Download them first.
  }`,
  leftOut_format: `{ $count ->
    [one] 1 file is kept as it is, because its format is not read
   *[other] { $count } files are kept as they are, because their format is not read
  }`,
  leftOut_text: `{ $count ->
    [one] 1 note has parts that stay plain text
   *[other] { $count } notes have parts that stay plain text
  }`,
  leftOut_view: `{ $count ->
    [one] 1 view becomes a list of links to the rows of its table
   *[other] { $count } views become lists of links to the rows of their tables
  }`,
  leftOut_link: `{ $count ->
    [one] 1 shortcut only points to another place on the disk
   *[other] { $count } shortcuts only point to other places on the disk
  }`,
  leftOut_deleted: `{ $count ->
    [one] 1 item was in the other app’s trash
   *[other] { $count } items were in the other app’s trash
  }`,
  leftOut_system: `{ $count ->
    [one] 1 item belongs to the system or to an app’s settings
   *[other] { $count } items belong to the system or to an app’s settings
  }`,
  failures: `{ $count ->
    [one] 1 item cannot be imported
   *[other] { $count } items cannot be imported
  }`,
  undoFailures: `{ $count ->
    [one] 1 item could not be put back
   *[other] { $count } items could not be put back
  }`,
  failure: '{ $name }: { $cause }',
  andMore: 'and { $count } more',

  notImported: 'Not imported',
  failed: 'It did not work',
  unreadable: '“{ $name }” cannot be read. It is locked, or was moved or changed meanwhile. Choose the files again.',
  interrupted: 'Ringleaf was restarted, or the preview was open for too long. Choose the files again.',

  state: `{ $state ->
    [importing] Importing
    [done] Imported
    [undoing] Undoing the import
    [undone] Import undone
    [stopped] Import stopped
   *[failed] Import failed
  }`,
  partlyImported: 'Partly imported',
  partlyUndone: 'Partly undone',
  importingInto: 'Importing into “{ $folder }”: { $done } of { $total }',
  undoingIn: 'Undoing the import into “{ $folder }”: { $done } of { $total }',
  goesOn: 'You can close this and keep working. It goes on in the background.',
  importedInto: `{ $count ->
    [one] 1 item was imported into “{ $folder }”.
   *[other] { $count } items were imported into “{ $folder }”.
  }`,
  partlyImportedInto: `{ $count ->
    [one] 1 item was imported into “{ $folder }”, and { $failed } could not be.
   *[other] { $count } items were imported into “{ $folder }”, and { $failed } could not be.
  }`,
  stoppedIn: `{ $count ->
    [one] The import into “{ $folder }” stopped after 1 item.
   *[other] The import into “{ $folder }” stopped after { $count } items.
  }`,
  undoneIn: 'The import into “{ $folder }” is undone.',
  partlyUndoneIn: 'The import into “{ $folder }” is only partly undone. Undo it again for the rest.',
  replaced: `{ $count ->
    [one] 1 item replaced one with the same name.
   *[other] { $count } items replaced others with the same name.
  }`,
  wereThere: `{ $count ->
    [one] 1 item was there already.
   *[other] { $count } items were there already.
  }`,
  kept: `{ $count ->
    [one] 1 item stays, because somebody changed it after the import.
   *[other] { $count } items stay, because somebody changed them after the import.
  }`,
  stop: 'Stop',
  resume: 'Go on',
  undo: 'Undo',
  open: 'Open',
  show: 'Show',
});
