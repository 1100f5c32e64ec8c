import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  menus: {
    menuOpen: 'Öffnen',
    toTeam: 'In ein anderes Team…',
    menuDuplicate: 'Duplizieren',
    menuCopyLink: 'Link kopieren',
    menuMoveMany: 'Verschieben…',
    menuAddFavourite: 'Zu Favoriten hinzufügen',
    menuRemoveFavourite: 'Aus Favoriten entfernen',
    linkCopied: 'Kopiert. Fügen Sie den Link in eine Notiz ein.',
    linkNotCopied: 'Der Link konnte nicht kopiert werden.',
    notDuplicated: '{ $title } konnte nicht dupliziert werden. { $reason }',
    duplicated: `{ $count ->
      [one] Die Kopie heißt „{ $title }“.
     *[other] { $count } Kopien wurden angelegt.
    }`,
    rowsNotCopied: `{ $count ->
      [one] 1 Zeile wurde nicht kopiert.
     *[other] { $count } Zeilen wurden nicht kopiert.
    }`,
    renameFolder: 'Umbenennen…',
    importFile: 'Importieren…',
    export: 'Exportieren…',
    restoreFolder: 'Auf einen Zeitpunkt zurücksetzen…',
    print: 'Drucken…',
    trash: 'Papierkorb',
    tableSettings: 'Tabelleneinstellungen',
    folderSettings: 'Ordnereinstellungen',
    deleteTable: 'Tabelle löschen…',
    deleteFolder: 'Ordner löschen…',
    printLabel: 'Dieses Etikett drucken',
    dropIntoItself: 'Ein Ordner kann nicht in sich selbst verschoben werden.',
    commandDuplicate: 'Auswahl duplizieren',
    new: 'Neu…',
    move: `{ $count ->
      [one] Umbenennen oder verschieben…
     *[other] { $count } Elemente verschieben…
    }`,
    delete: `{ $count ->
      [one] Löschen…
     *[other] { $count } Elemente löschen…
    }`,
    replaceFile: 'Datei ersetzen…',
    replaced: '„{ $title }“ ersetzt',
    replaceConflict: '„{ $title }“ hat mehrere Versionen. Führen Sie sie zuerst zusammen.',
    replaceGone: '„{ $title }“ wurde verschoben oder gelöscht.',
    replaceOtherKind: 'Wählen Sie eine { $ending }-Datei, um „{ $title }“ zu ersetzen.',
  },
} satisfies Translation<typeof t>;
