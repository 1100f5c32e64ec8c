import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('menus', {
  menuOpen: 'Open',
  toTeam: 'To another team…',
  menuDuplicate: 'Duplicate',
  menuCopyLink: 'Copy link',
  menuMoveMany: 'Move…',
  menuAddFavourite: 'Add to favourites',
  menuRemoveFavourite: 'Remove from favourites',
  linkCopied: 'Copied. Paste it into a note.',
  linkNotCopied: 'The link could not be copied.',
  notDuplicated: '{ $title } could not be duplicated. { $reason }',
  duplicated: `{ $count ->
    [one] The copy is called “{ $title }”.
   *[other] { $count } copies are made.
  }`,
  rowsNotCopied: `{ $count ->
    [one] 1 row was not copied.
   *[other] { $count } rows were not copied.
  }`,
  renameFolder: 'Rename…',
  importFile: 'Import…',
  export: 'Export…',
  restoreFolder: 'Go back to a time…',
  print: 'Print…',
  trash: 'Trash',
  tableSettings: 'Table settings',
  folderSettings: 'Folder settings',
  deleteTable: 'Delete table…',
  deleteFolder: 'Delete folder…',
  printLabel: 'Print this label',
  dropIntoItself: 'A folder cannot be moved into itself.',
  commandDuplicate: 'Duplicate what is chosen',
  new: 'New…',
  move: `{ $count ->
    [one] Rename or move…
   *[other] Move { $count } items…
  }`,
  delete: `{ $count ->
    [one] Delete…
   *[other] Delete { $count } items…
  }`,
  replaceFile: 'Replace file…',
  replaced: 'Replaced “{ $title }”',
  replaceConflict: '“{ $title }” has several versions. Merge them first.',
  replaceGone: '“{ $title }” was moved or deleted.',
  replaceOtherKind: 'Choose a { $ending } file to replace “{ $title }”.',
});
