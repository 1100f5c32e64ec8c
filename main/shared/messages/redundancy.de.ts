import type { Translation } from '../i18n/translator.ts';
import type { t } from './redundancy.ts';

export default {
  redundancy: {
    absent: `{ $count ->
      [one] { $names } ist seit Langem offline
     *[other] { $names } sind seit Langem offline
    }`,
    absentFor: '{ $name } ist seit { $days } Tagen offline.',
    absentTodo: `{ $count ->
      [one] Starten Sie Ringleaf auf dem Gerät. Ist es verloren oder defekt, entfernen Sie es unter „Team“ oder mit „ringleaf remove“.
     *[other] Starten Sie Ringleaf auf den Geräten. Entfernen Sie verlorene oder defekte unter „Team“ oder mit „ringleaf remove“.
    }`,
    turnOn: `{ $count ->
      [one] Schalten Sie das Gerät ein und öffnen Sie Ringleaf, um seine Daten zu synchronisieren.
     *[other] Schalten Sie eines dieser Geräte ein und öffnen Sie Ringleaf, um seine Daten zu synchronisieren.
    }`,
    complete: 'Die anderen Geräte haben genug Kopien aller synchronisierten Daten.',
    short: 'Bis zu { $percent } % der Teamdaten haben weniger Kopien als vorgesehen.',
    fewest: `{ $count ->
      [0] Manche Daten liegen vielleicht nur auf Offline-Geräten.
      [one] Von manchen Daten gibt es nur noch eine Kopie.
     *[other] Es gibt noch mindestens { $count } Kopien.
    }`,
    lowDisk: 'Dieses Gerät braucht mehr freien Speicherplatz für zusätzliche Kopien.',
    waitingFor: `{ $count ->
      [one] Die Synchronisierung wartet auf { $names }. Starten Sie dort Ringleaf, oder entfernen Sie das Gerät unter „Team“, falls es verloren ist.
     *[other] Die Synchronisierung wartet auf { $names }. Starten Sie dort Ringleaf, oder entfernen Sie verlorene Geräte unter „Team“.
    }`,
    lastOwner: `{ $count ->
      [one] Das Gerät wurde nicht entfernt, weil manche Daten vielleicht nur dort liegen. Starten Sie dort Ringleaf und verlassen Sie das Team, oder akzeptieren Sie den Verlust mit der Option „force“ (--force).
     *[other] Die Geräte wurden nicht entfernt, weil manche Daten vielleicht nur dort liegen. Starten Sie dort Ringleaf und verlassen Sie das Team, oder akzeptieren Sie den Verlust mit der Option „force“ (--force).
    }`,
    removedLastOwner:
      'Manche Daten liegen vielleicht nur auf einem entfernten Gerät. Bewahren Sie seinen Datenordner auf. Nach einem erneuten Beitritt können Sie die Daten wiederherstellen.',
  },
} satisfies Translation<typeof t>;
