import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  indicator: {
    title: 'Synchronisierung, Sicherungen und Vorgänge',
    status: 'Status',
    connected: 'Verbunden',
    notConnected: 'Nicht verbunden',
    computerRemoved: 'Computer aus dem Team entfernt',
    checkDevices: 'Offline-Geräte prüfen',
    away: '{ $name } ist offline',
    indirect: 'Keine Verbindung zu { $name }',
    catchUp: '{ $name } wird später synchronisiert',
    changePlace: `{ $kind ->
      [deletion] Aus { $folder } gelöscht
      [comments] Kommentare
      [folder] Einstellungen
      [table] Spalten oder Einstellungen
     *[edit] { $folder }
    }`,
    moreChanges: 'und { $count } weitere',
    checkBackup: 'Sicherung prüfen',
    keepEverywhere: 'Alles auf jedem Gerät behalten?',
    updateAvailable: 'Update verfügbar',
    uploads: `{ $state ->
      [paused] Upload angehalten
      [failed] Upload fehlgeschlagen
     *[running] Wird hochgeladen…
    }`,
    uploadsHint: `{ $state ->
      [running] Lassen Sie dieses Fenster geöffnet, bis Ihre Dateien hochgeladen sind.
     *[other] Einige Dateien sind noch nicht hochgeladen. Setzen Sie die Uploads fort oder brechen Sie sie ab, bevor Sie dieses Fenster schließen.
    }`,
    filesAdded: `{ $count ->
      [one] 1 Datei hinzugefügt
     *[other] { $count } Dateien hinzugefügt
    }`,
    undoing: 'Wird rückgängig gemacht',
    jobsRunning: '{ $count } Vorgänge laufen',
    progress: `{ $total ->
      [0] { $name }…
     *[other] { $name }: { $done } von { $total }
    }`,
  },
} satisfies Translation<typeof t>;
