import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tree: {
    tree: 'Favoriten, Ordner und Tabellen',
    noFolders: 'Noch keine',
    moreSubfolders: 'Weitere Unterordner suchen',
    hasConflict: 'Enthält Konflikte',
    options: 'Menü',
    favourites: 'Favoriten',
    tableStays:
      '„{ $title }“ wurde nicht verschoben. Eine Tabelle hat eigene Spalten und Ansichten und kann daher nicht in einem Ordner oder einer anderen Tabelle liegen.',
    folderStays:
      '„{ $title }“ wurde nicht verschoben. Ein Ordner der obersten Ebene hat eigene Einstellungen und kann daher nicht in einem anderen liegen. Sie können seinen Inhalt verschieben.',
  },
} satisfies Translation<typeof t>;
