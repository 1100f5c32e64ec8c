import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('importing', {
  title: 'Import',
  chooseHint: 'Choose files or a folder, or drop them here. You’ll see a preview before anything is imported.',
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
    [notion] “Markdown & CSV” export (ZIP)
    [evernote] .enex files
    [joplin] .jex file
    [keep] Google Takeout export (ZIP)
    [word] .docx documents
    [sheets] CSV, Excel or ODS
    [backup] Export or backup
   *[markdown] Any folder or ZIP of notes and files
  }`,
  howToExport: 'How to export',
  chooseFiles: 'Choose files…',
  chooseFolder: 'Choose folder…',
  chooseAgain: 'Change files…',
  cancel: 'Cancel',
  close: 'Close',

  askTitle: 'Import or keep as a file?',
  askWord:
    'Importing converts a Word document to a note with its text, tables and images. Fonts and page layout aren’t kept.',
  askArchive: 'Importing extracts the notes, images and files. You’ll see a preview first.',
  askKeep: 'Files you keep are added to “{ $folder }” unchanged.',
  keepFiles: `{ $count ->
    [one] Keep as file
   *[other] Keep as files
  }`,
  importContent: 'Import…',

  lookingThrough: 'Checking files',
  nothingWrittenYet: 'Nothing has been imported yet.',
  sent: `{ $count ->
    [one] 1 file read ({ $size })
   *[other] { $count } files read ({ $size })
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
  confirm: 'Import preview',
  target: 'Destination',
  ownFolder: 'Separate folder',
  ownFolderDetail: 'Shown in the sidebar',
  openFolder: 'Current folder',
  newFolder: 'Import into new folder',
  existingFolder: 'Import into existing folder',
  notes: `{ $count ->
    [one] 1 note
   *[other] { $count } notes
  }`,
  pictures: `{ $count ->
    [one] 1 image
   *[other] { $count } images
  }`,
  files: `{ $count ->
    [one] 1 file
   *[other] { $count } files
  }`,
  records: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,
  tables: `{ $count ->
    [one] 1 table
   *[other] { $count } tables
  }`,
  size: '{ $size } total',
  tableFolders: `{ $count ->
    [one] Table: { $names }
   *[other] Tables: { $names }
  }`,
  otherFolders: `{ $count ->
    [one] Items are imported into their original folder: { $names }
   *[other] Items are imported into their original folders: { $names }
  }`,
  willReplace: `{ $count ->
    [one] 1 item with the same name will be replaced. The current version stays in version history.
   *[other] { $count } items with the same names will be replaced. The current versions stay in version history.
  }`,
  thereAlready: `{ $count ->
    [one] 1 item already exists and won’t change.
   *[other] { $count } items already exist and won’t change.
  }`,
  editedSince: `{ $count ->
    [one] 1 item has since been edited in Ringleaf. Those edits will be kept.
   *[other] { $count } items have since been edited in Ringleaf. Those edits will be kept.
  }`,
  restoreSuperseded: 'Overwrite newer edits with these files',
  differs: 'The team has a different version.',
  overwrite: 'Replace the team’s versions with these files',
  allThere: 'Nothing to import. All items already exist.',
  empty: 'Nothing to import.',
  import: 'Import',

  nameLanguage: 'File name language',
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
  leftOut: 'Skipped or not converted',
  leftOut_truncated: `{ $count ->
    [one] 1 file is incomplete, so its last notes are missing. Export it again.
   *[other] { $count } files are incomplete, so their last notes are missing. Export them again.
  }`,
  leftOut_damaged: `{ $count ->
    [one] 1 item is damaged, locked or inaccessible
   *[other] { $count } items are damaged, locked or inaccessible
  }`,
  leftOut_encrypted: `{ $count ->
    [one] 1 item is password-protected
   *[other] { $count } items are password-protected
  }`,
  leftOut_missing: `{ $count ->
    [one] 1 image, attachment or linked note is missing from the export
   *[other] { $count } images, attachments or linked notes are missing from the export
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
    [one] 1 item isn’t supported
   *[other] { $count } items aren’t supported
  }`,
  leftOut_placeholder: `{ $count ->
    [one] 1 file is only in the cloud. Download it first.
   *[other] { $count } files are only in the cloud. Download them first.
  }`,
  leftOut_encoding: `{ $count ->
    [one] 1 file is imported with a guessed encoding. If characters look wrong, save it as UTF-8.
   *[other] { $count } files are imported with a guessed encoding. If characters look wrong, save them as UTF-8.
  }`,
  leftOut_format: `{ $count ->
    [one] 1 file can’t be converted and is kept in its original format
   *[other] { $count } files can’t be converted and are kept in their original format
  }`,
  leftOut_text: `{ $count ->
    [one] 1 note has content that’s imported as plain text
   *[other] { $count } notes have content that’s imported as plain text
  }`,
  leftOut_view: `{ $count ->
    [one] 1 view is imported as a list of links to its rows
   *[other] { $count } views are imported as lists of links to their rows
  }`,
  leftOut_ignored: `{ $count ->
    [one] 1 item is excluded by .gitignore or .ringleafignore
   *[other] { $count } items are excluded by .gitignore or .ringleafignore
  }`,
  leftOut_link: `{ $count ->
    [one] 1 item is a shortcut to another location
   *[other] { $count } items are shortcuts to other locations
  }`,
  leftOut_deleted: `{ $count ->
    [one] 1 item was in the other app’s trash
   *[other] { $count } items were in the other app’s trash
  }`,
  leftOut_system: `{ $count ->
    [one] 1 item contains system data or app settings
   *[other] { $count } items contain system data or app settings
  }`,
  failures: `{ $count ->
    [one] 1 item can’t be imported
   *[other] { $count } items can’t be imported
  }`,
  undoFailures: `{ $count ->
    [one] Couldn’t revert 1 item
   *[other] Couldn’t revert { $count } items
  }`,
  failure: '{ $name }: { $cause }',
  andMore: 'and { $count } more',

  notImported: 'Import failed',
  failed: 'Something went wrong',
  unreadable: 'Couldn’t read “{ $name }” because it’s locked or was moved or changed. Choose the files again.',
  interrupted: 'Ringleaf restarted or the preview expired. Choose the files again.',

  state: `{ $state ->
    [importing] Importing
    [done] Import complete
    [undoing] Undoing import
    [undone] Import undone
    [stopped] Import stopped
   *[failed] Import failed
  }`,
  partlyImported: 'Partially imported',
  partlyUndone: 'Partially undone',
  importingInto: 'Importing into “{ $folder }”: { $done } of { $total }',
  undoingIn: 'Undoing import into “{ $folder }”: { $done } of { $total }',
  goesOn: 'You can close this dialog and keep working. Ringleaf will continue in the background.',
  importedInto: `{ $count ->
    [one] Imported 1 item into “{ $folder }”.
   *[other] Imported { $count } items into “{ $folder }”.
  }`,
  partlyImportedInto: `{ $count ->
    [one] Imported 1 item into “{ $folder }”. { $failed } couldn’t be imported.
   *[other] Imported { $count } items into “{ $folder }”. { $failed } couldn’t be imported.
  }`,
  stoppedIn: `{ $count ->
    [one] Import into “{ $folder }” stopped after 1 item.
   *[other] Import into “{ $folder }” stopped after { $count } items.
  }`,
  undoneIn: 'Import into “{ $folder }” undone.',
  partlyUndoneIn: 'Couldn’t fully undo the import into “{ $folder }”. Try again.',
  replaced: `{ $count ->
    [one] 1 item with the same name was replaced.
   *[other] { $count } items with the same names were replaced.
  }`,
  wereThere: `{ $count ->
    [one] 1 item already existed.
   *[other] { $count } items already existed.
  }`,
  kept: `{ $count ->
    [one] 1 item was kept because it was edited after the import or may still be in use.
   *[other] { $count } items were kept because they were edited after the import or may still be in use.
  }`,
  stop: 'Stop',
  resume: 'Resume',
  undo: 'Undo',
  open: 'Open',
  show: 'View',
});
