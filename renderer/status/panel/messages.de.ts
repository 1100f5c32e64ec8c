import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  statusPanel: {
    devices: 'Andere Geräte',
    here: 'Online',
    away: 'Offline',
    awayFor: 'Offline ({ $span })',
    indirect: 'Online, nicht verbunden',
    shouldBeHere: 'Keine Verbindung zu einem Gerät?',
    findOutWhy: 'Verbindungshilfe',
    reviewDevices: 'Geräte prüfen',
    showAll: 'Alle { $count } anzeigen',
    showFewer: 'Weniger anzeigen',
    recent: 'Letzte Vorgänge',
    jobState: `{ $state ->
      [done] Fertig.
      [stopped] Angehalten nach { $done } von { $total }.
      [failed] Fehlgeschlagen.
      [undoing] Wird rückgängig gemacht: { $done } von { $total }.
      [undone] Rückgängig gemacht.
     *[running] { $done } von { $total }.
    }`,
    relinking: 'Links werden aktualisiert…',
    jobFailed: '{ $count } fehlgeschlagen.',
    jobKept: '{ $count } wegen neuerer Änderungen übersprungen.',
    show: 'Anzeigen',
    stop: 'Anhalten',
    undo: 'Rückgängig',
    notOwn: 'In einer früheren Sitzung oder einer anderen App gestartet',

    closingTitle: `{ $verdict ->
      [saving] Gleich fertig …
      [waiting] Gerät zum Synchronisieren eingeschaltet lassen
      [one-copy] Einige Elemente haben keine zweite Kopie
      [alone] Nichts zu synchronisieren
      [unstored] Eine gespeicherte Datei ist nur auf diesem Gerät
      [read-only] Dieses Gerät kann keine Änderungen speichern
     *[other] Kann beendet werden
    }`,
  },
} satisfies Translation<typeof t>;
