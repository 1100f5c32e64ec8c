import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('tree', {
  tree: 'Favourites, folders and tables',
  noFolders: 'No folders yet',
  moreSubfolders: 'Load more subfolders',
  hasConflict: 'Has conflicts',
  options: 'More actions',
  favourites: 'Favourites',
  tableStays: 'Couldn’t move “{ $title }”. Tables can’t be placed inside folders or other tables.',
  folderStays:
    'Couldn’t move “{ $title }”. Top-level folders can’t be placed inside other folders. Move its contents instead.',
});
