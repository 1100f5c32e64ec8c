import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  copies: {
    savedState: 'Speicherstatus',
    saving: 'Speichert…',
    saveFailed: 'Nicht gespeichert',
    unsaved: 'Noch nicht gespeichert',
    new: 'Neu',
    saved: 'Gespeichert',
    onThisDevice: 'Auf diesem Gerät',
    onOneDevice: 'Auf einem Gerät',
    onDevices: 'Auf { $count } Geräten',
    onSomeDevices: 'Auf { $count } von { $wanted } Geräten',
    mayHaveNewer: `{ $count ->
      [one] { $names } ist nicht verbunden und hat vielleicht neuere Änderungen.
     *[other] { $names } sind nicht verbunden und haben vielleicht neuere Änderungen.
    }`,
    unreadTitle: `{ $count ->
      [one] Dieses Element liegt auf einem anderen Gerät
     *[other] Dieses Element liegt auf anderen Geräten
    }`,
    unreadText: `{ $count ->
      [one] { $names } ist nicht verbunden. Das Element wird automatisch geöffnet, sobald das Gerät wieder verbunden ist.
     *[other] { $names } sind nicht verbunden. Das Element wird automatisch geöffnet, sobald eines der Geräte wieder verbunden ist.
    }`,

    copiesTitle: 'Kopien',
    copiesOf: 'Kopien von { $key }',
    refresh: 'Aktualisieren',
    retry: 'Erneut versuchen',
    lookingUp: 'Geräte werden geprüft…',
    lookupFailed: 'Die Kopien konnten nicht geprüft werden. { $error }',
    lookupStale: 'Diese Liste ist möglicherweise veraltet. { $error }',
    showOnRing: 'Im Ring anzeigen',
    thisDevice: 'dieses Gerät',
    suspect: 'antwortet nicht',
    offlineFor: 'offline ({ $span })',
    zone: 'Zone { $zone }',
    summary: `{ $held } von { $wanted ->
      [one] 1 Kopie
     *[other] { $wanted } Kopien
    } gespeichert.`,
    summaryWithZones: `{ $held } von { $wanted ->
      [one] 1 Kopie
     *[other] { $wanted } Kopien
    } gespeichert, in { $zones ->
      [one] einer Zone
     *[other] { $zones } Zonen
    }.`,
    summaryUnknown: `{ $count ->
      [one] Ein Gerät ließ sich nicht abfragen.
     *[other] { $count } Geräte ließen sich nicht abfragen.
    }`,
    held: `{ $role ->
      [fallback] Stellvertretend für ein nicht verbundenes Gerät gespeichert
     *[primary] Gespeichert
    }`,
    older: `{ $role ->
      [fallback] Hat eine ältere Version, stellvertretend für ein nicht verbundenes Gerät.
     *[primary] Hat eine ältere Version.
    }`,
    missing: 'Noch keine Kopie.',
    silent: 'Antwortet nicht. Status unbekannt.',
    offline: 'Offline. Status unbekannt.',
    repairLocal: 'Wird automatisch synchronisiert.',
    repairNow: 'Wird automatisch synchronisiert.',
    repairLater: 'Wird synchronisiert, sobald das Gerät wieder verbunden ist.',
    twoNames: '{ $first } und { $second }',
    handoffNow: `{ $count ->
      [one] { $names } sendet die aktuelle Version.
     *[other] { $names } senden die aktuelle Version.
    }`,
    handoffLater: `{ $count ->
      [one] { $names } sendet die aktuelle Version, sobald das Gerät wieder verbunden ist.
     *[other] { $names } senden die aktuelle Version, sobald das Gerät wieder verbunden ist.
    }`,
  },
} satisfies Translation<typeof t>;
