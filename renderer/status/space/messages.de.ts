import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  space: {
    measuring: 'Der belegte Speicherplatz wird ermittelt …',
    notMeasured: 'Der Speicherplatz konnte nicht ermittelt werden',
    thisDevice: 'Auf diesem Gerät',
    used: 'Ringleaf belegt { $used }.',
    usedAndFree: 'Ringleaf belegt { $used }. Auf dem Datenträger sind { $free } frei.',
    records: 'Notizen, Zeilen und kleine Dateien',
    fileParts: 'Anteil dieses Geräts an den großen Dateien des Teams',
    localCopies: 'Lokale Kopien von Dateien',
    searchIndex: 'Suchindex',
    archives: 'Archivierte Daten',
    teamFiles: 'Teamdateien',
    teamFilesHint: 'Die Größen gelten für eine Kopie. Inhalt, den mehrere Versionen teilen, zählt einmal.',
    maybeStale: 'Dateien, die nur auf Offline-Geräten liegen, sind nicht enthalten.',
    noFiles: 'Noch keine Dateien',
    folder: 'Ordner',
    current: 'Aktuell',
    earlier: 'Frühere Versionen',
    inTrash: 'Im Papierkorb',
    largest: 'Größte Dateien',
    file: 'Datei',
    size: 'Größe',
    trashTotal: `{ $count ->
      [0] Der Papierkorb ist leer.
      [one] 1 Element im Papierkorb ({ $size })
     *[other] { $count } Elemente im Papierkorb ({ $size })
    }`,
    emptyTrash: 'Papierkorb leeren …',
    deleteItem: '{ $name } endgültig löschen …',
    deleteSelected: 'Ausgewähltes Element endgültig löschen …',
    emptyAllTitle: 'Papierkorb leeren?',
    emptyFolderTitle: 'Papierkorb von „{ $folder }“ leeren?',
    deleteItemTitle: '„{ $name }“ endgültig löschen?',
    counting: 'Der Inhalt des Papierkorbs wird gezählt …',
    nothingToEmpty: 'Es gibt nichts zu löschen.',
    emptyAmount: `{ $count ->
      [one] Ein Element und seine früheren Versionen, insgesamt { $size }, werden auf allen Geräten des Teams gelöscht.
     *[other] { $count } Elemente und ihre früheren Versionen, insgesamt { $size }, werden auf allen Geräten des Teams gelöscht.
    }`,
    cannotBeUndone: 'Das lässt sich nicht rückgängig machen.',
    emptyPartial: 'Elemente, die nur auf Offline-Geräten liegen, werden nicht gezählt und bleiben im Papierkorb.',
    emptyHint:
      'Der Speicherplatz wird frei, sobald jedes Gerät online war. Kopien unter anderen Namen bleiben erhalten.',
    deleteForGood: 'Endgültig löschen',
    emptied: `{ $count ->
      [one] 1 Element endgültig gelöscht
     *[other] { $count } Elemente endgültig gelöscht
    }`,
    absentDevice: '{ $name } ist seit { $days } Tagen offline.',
    absentMore: `{ $count ->
      [one] Ein weiteres Gerät ist seit Langem offline.
     *[other] { $count } weitere Geräte sind seit Langem offline.
    }`,
    absentAdvice: `{ $count ->
      [one] Gelöschte Dateien belegen weiter Speicherplatz, bis Ringleaf dort wieder läuft oder das Gerät entfernt wird.
     *[other] Gelöschte Dateien belegen weiter Speicherplatz, bis Ringleaf dort wieder läuft oder die Geräte entfernt werden.
    }`,
    absentUpdate: 'Aktualisieren Sie dort Ringleaf, um zu synchronisieren.',
    absentAskAdmin: 'Ein Administrator kann Geräte entfernen.',
    absentRemoved: '{ $name } aus dem Team entfernt',
    removeAbsentNamed: '{ $name } entfernen…',
    removeAbsent: 'Entfernen…',
    removeAbsentTitle: '{ $name } entfernen?',
    removeAbsentText:
      'Das Gerät verliert den Zugriff auf das Team und wird nicht mehr synchronisiert. Das lässt sich nicht rückgängig machen. Für einen erneuten Beitritt braucht es eine neue Einladung. Nicht synchronisierte Änderungen bleiben bis dahin auf dem Gerät.',
    removeAbsentConfirm: 'Entfernen',
    emptyingProgress: `{ $count ->
      [0] Bis zu { $size } aus dem geleerten Papierkorb werden gerade freigegeben.
      [one] Bis zu { $size } aus dem Papierkorb werden frei, sobald { $devices } online und synchronisiert ist.
     *[other] Bis zu { $size } aus dem Papierkorb werden frei, sobald { $devices } online und synchronisiert sind.
    }`,
  },
} satisfies Translation<typeof t>;
