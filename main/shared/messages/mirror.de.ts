import type { Translation } from '../i18n/translator.ts';
import type { t } from './mirror.ts';

export default {
  mirroring: {
    notAbsolute: 'Geben Sie den vollständigen Pfad eines Ordners ein.',
    notAFolder: '{ $dir } ist kein Ordner und konnte nicht erstellt werden.',
    dataFolder: 'Dieser Ordner überschneidet sich mit dem Datenordner von Ringleaf. Wählen Sie einen anderen Ordner.',
    overlaps: 'Dieser Ordner überschneidet sich mit dem Spiegelordner { $dir }. Wählen Sie einen anderen Ordner.',
    hasOther: '„{ $bucket }“ wird bereits nach { $dir } gespiegelt. Beenden Sie zuerst das Spiegeln.',
    none: '„{ $bucket }“ wird auf diesem Computer nicht gespiegelt.',
    paused: 'Der Spiegelordner ist pausiert. Prüfen Sie ihn, um die Synchronisierung fortzusetzen.',
    unanswered: 'Prüfen Sie den Spiegelordner, um zu entscheiden, ob diese Datei geteilt wird.',
    resuming: 'Synchronisierung ausstehend.',
    noQuestion: 'Für diesen Spiegelordner ist keine passende Frage offen. Prüfen Sie seinen aktuellen Status.',
    folderDeleted:
      'Dieser Ordner wurde gelöscht. Stellen Sie ihn aus dem Papierkorb wieder her, um die Synchronisierung fortzusetzen, oder beenden Sie das Spiegeln.',
    kept: 'Sie haben entschieden, diese Datei nicht zu teilen. Um sie zu teilen, tragen Sie ! und ihren Namen in .ringleafignore ein.',
    lastWriterWins:
      '„{ $bucket }“ kann nicht gespiegelt werden, weil dort nur die zuletzt gespeicherte Version bleibt und Änderungen verloren gehen könnten.',
    notAFile: 'Verknüpfungen und Spezialdateien werden übersprungen.',
    strayCopy: 'Dies ist eine Kopie aus einem früheren Konflikt. Benennen Sie sie um, um sie zum Team hinzuzufügen.',
    unknownToTeam:
      'Die erreichbaren Geräte haben diese Version nicht. Speichern Sie die Datei erneut, um sie hinzuzufügen.',
    departed:
      'Dieses Element wurde in ein anderes Team verschoben, daher sind Ihre Änderungen nur auf diesem Computer. Verschieben Sie die Datei aus dem Ordner, oder benennen Sie sie um, um sie mit diesem Team zu teilen.',
    bucketMoved:
      'Der Ordner wird oder wurde nach { $to } verschoben. Ihre Dateien sind unverändert. Starten Sie das Spiegeln erneut, um den alten Ordner weiter zu verwenden.',
    notReadable: 'Die Geräte mit diesem Element sind offline.',
    listIncomplete: 'Einige Dateien fehlen vielleicht, weil die Geräte, die sie haben, offline sind.',
    notUnicode: 'Der Name enthält ungültige Zeichen. Benennen Sie das Element um.',
    hasBackups: 'Ringleaf-Sicherungen in diesem Ordner werden übersprungen.',
    locked: 'Diese Datei ist in einer anderen App geöffnet. Schließen Sie sie, um sie zu synchronisieren.',
    inUse:
      'Diese Datei ist in einer anderen App geöffnet. Die Änderungen des Teams werden nach dem Schließen synchronisiert.',
    databaseInUse:
      'Diese Datenbank wird verwendet. Die Änderungen des Teams werden synchronisiert, sobald die App sie schließt. Falls keine App sie geöffnet hat, öffnen Sie sie zum Bearbeiten und schließen Sie sie wieder.',
    unpaired: 'Übersprungen, weil diese Datei zu einer anderen Version ihrer Datenbank gehört.',
    notWaiting: '„{ $path }“ hat keine Sperre, die aufgehoben werden kann. Prüfen Sie den aktuellen Status.',
    evicted:
      'iCloud hat diese Datei von diesem Computer entfernt. Laden Sie sie aus iCloud herunter, um sie wieder zu synchronisieren.',
    maybeEvicted:
      'Diese Datei bleibt im Team, weil sie vielleicht verschoben wurde. Laden Sie das gleichnamige Element aus iCloud herunter.',
    temporary:
      'Übersprungen, weil der Name nach einer temporären Datei aussieht. Um die Datei zu teilen, benennen Sie sie um oder tragen Sie ihren Namen mit vorangestelltem ! in .ringleafignore ein.',
    rulesNotUtf8: '.ringleafignore konnte wegen der Kodierung nicht gelesen werden. Speichern Sie die Datei als UTF-8.',
    rulesUnreadable:
      '.ringleafignore konnte nicht gelesen werden. Es muss eine normale Datei auf diesem Computer sein.',
    noRoom: 'Nicht genug Speicherplatz für diese Datei.',
    changesFailed: `{ $count ->
      [one] 1 Änderung konnte nicht synchronisiert werden.
     *[other] { $count } Änderungen konnten nicht synchronisiert werden.
    }`,
    diskError: 'Der Datenträger meldet einen Fehler: { $reason }',
  },
} satisfies Translation<typeof t>;
