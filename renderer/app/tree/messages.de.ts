import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tree: {
    tree: 'Favoriten, Ordner und Tabellen',
    noFolders: 'Noch keine Ordner',
    moreSubfolders: 'Weitere Unterordner laden',
    hasConflict: 'Enthält Konflikte',
    options: 'Weitere Aktionen',
    favourites: 'Favoriten',
    tableStays:
      '„{ $title }“ konnte nicht verschoben werden. Tabellen können nicht in Ordnern oder anderen Tabellen liegen.',
    folderStays:
      '„{ $title }“ konnte nicht verschoben werden. Ordner der obersten Ebene können nicht in anderen Ordnern liegen. Verschieben Sie stattdessen den Inhalt.',
  },
} satisfies Translation<typeof t>;
