import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('tree', {
  tree: 'Favourites, folders and tables',
  noFolders: 'None yet',
  moreSubfolders: 'Look for more subfolders',
  hasConflict: 'Has something to merge',
  options: 'Menu',
  favourites: 'Favourites',
  tableStays:
    '“{ $title }” was not moved. A table has its own columns and views, so it cannot lie inside a folder or another table.',
  folderStays:
    '“{ $title }” was not moved. A top-level folder has its own settings, so it cannot lie inside another. You can move what is in it.',
});
