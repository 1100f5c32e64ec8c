import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('menus', {
  menuOpen: 'Open',
  toTeam: 'Send to another team…',
  menuDuplicate: 'Duplicate',
  menuCopyLink: 'Copy link',
  menuMoveMany: 'Move…',
  menuAddFavourite: 'Add to favourites',
  menuRemoveFavourite: 'Remove from favourites',
  linkCopied: 'Link copied. Paste it into a note.',
  linkNotCopied: 'Couldn’t copy the link.',
  notDuplicated: 'Couldn’t duplicate { $title }. { $reason }',
  duplicated: `{ $count ->
    [one] Duplicated as “{ $title }”.
   *[other] Duplicated { $count } items.
  }`,
  rowsNotCopied: `{ $count ->
    [one] Couldn’t copy 1 row.
   *[other] Couldn’t copy { $count } rows.
  }`,
  renameFolder: 'Rename…',
  importFile: 'Import…',
  export: 'Export…',
  restoreFolder: 'Restore to an earlier time…',
  print: 'Print…',
  trash: 'Trash',
  tableSettings: 'Table settings',
  folderSettings: 'Folder settings',
  deleteTable: 'Delete table…',
  deleteFolder: 'Delete folder…',
  printLabel: 'Print label',
  dropIntoItself: 'You can’t move a folder into itself.',
  commandDuplicate: 'Duplicate selection',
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
  replaceConflict: '“{ $title }” has a conflict. Resolve it first.',
  replaceGone: '“{ $title }” was moved or deleted.',
  replaceOtherKind: 'Choose a { $ending } file to replace “{ $title }”.',
  download: 'Download',
  saveAs: 'Save as…',
  downloading: 'Downloading { $title } as a zip file…',
  downloadIncomplete: 'The download of { $title } is incomplete. Some files were deleted or are on offline devices.',
});
