import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  menus: {
    menuOpen: 'Öffnen',
    toTeam: 'An anderes Team senden…',
    menuDuplicate: 'Duplizieren',
    menuCopyLink: 'Link kopieren',
    menuMoveMany: 'Verschieben…',
    menuAddFavourite: 'Zu Favoriten hinzufügen',
    menuRemoveFavourite: 'Aus Favoriten entfernen',
    linkCopied: 'Link kopiert. Fügen Sie ihn in eine Notiz ein.',
    linkNotCopied: 'Der Link konnte nicht kopiert werden.',
    notDuplicated: '{ $title } konnte nicht dupliziert werden. { $reason }',
    duplicated: `{ $count ->
      [one] Als „{ $title }“ dupliziert.
     *[other] { $count } Elemente dupliziert.
    }`,
    rowsNotCopied: `{ $count ->
      [one] 1 Zeile konnte nicht kopiert werden.
     *[other] { $count } Zeilen konnten nicht kopiert werden.
    }`,
    renameFolder: 'Umbenennen…',
    importFile: 'Importieren…',
    export: 'Exportieren…',
    restoreFolder: 'Früheren Stand wiederherstellen…',
    print: 'Drucken…',
    trash: 'Papierkorb',
    tableSettings: 'Tabelleneinstellungen',
    folderSettings: 'Ordnereinstellungen',
    deleteTable: 'Tabelle löschen…',
    deleteFolder: 'Ordner löschen…',
    printLabel: 'Etikett drucken',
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
    replaceConflict: '„{ $title }“ hat einen Konflikt. Lösen Sie ihn zuerst.',
    replaceGone: '„{ $title }“ wurde verschoben oder gelöscht.',
    replaceOtherKind: 'Wählen Sie eine { $ending }-Datei, um „{ $title }“ zu ersetzen.',
    download: 'Herunterladen',
    saveAs: 'Speichern unter…',
    downloading: '{ $title } wird als ZIP-Datei heruntergeladen …',
    downloadIncomplete:
      'Der Download von { $title } ist unvollständig. Einige Dateien wurden gelöscht oder liegen auf Geräten, die offline sind.',
  },
} satisfies Translation<typeof t>;
