import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  copies: {
    savedState: 'Speicherstand',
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
      [one] { $names } ist nicht erreichbar und hat vielleicht neuere Änderungen.
     *[other] { $names } sind nicht erreichbar und haben vielleicht neuere Änderungen.
    }`,
    unreadTitle: `{ $count ->
      [one] Das liegt auf einem anderen Gerät
     *[other] Das liegt auf anderen Geräten
    }`,
    unreadText: `{ $count ->
      [one] Es liegt auf { $names }. Das Gerät ist aus oder nicht erreichbar. Sobald es zurück ist, öffnet sich der Eintrag von selbst.
     *[other] Es liegt auf { $names }. Die Geräte sind aus oder nicht erreichbar. Sobald eines zurück ist, öffnet sich der Eintrag von selbst.
    }`,

    copiesTitle: 'Wo die Kopien liegen',
    copiesOf: 'Wo die Kopien von { $key } liegen',
    refresh: 'Aktualisieren',
    retry: 'Erneut versuchen',
    lookingUp: 'Die Geräte werden gefragt…',
    lookupFailed: 'Das lässt sich gerade nicht feststellen. { $error }',
    lookupStale: 'Das ist vielleicht veraltet. { $error }',
    showOnRing: 'Warum auf diesen Geräten',
    thisDevice: 'dieses Gerät',
    suspect: 'antwortet nicht',
    offlineFor: '{ $span } nicht erreichbar',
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
      [fallback] Hat eine Kopie, als Vertretung für ein nicht erreichbares Gerät
     *[primary] Hat eine Kopie
    }`,
    older: `{ $role ->
      [fallback] Hat eine ältere Version, als Vertretung für ein nicht erreichbares Gerät.
     *[primary] Hat eine ältere Version.
    }`,
    missing: 'Hat noch keine Kopie.',
    silent: 'Keine Antwort: Stand unbekannt.',
    offline: 'Nicht erreichbar: Stand unbekannt.',
    repairLocal: 'Sie kommt von selbst.',
    repairNow: 'Es holt Fehlendes von selbst.',
    repairLater: 'Sobald es zurück ist, holt es Fehlendes von den anderen.',
    twoNames: '{ $first } und { $second }',
    handoffNow: `{ $count ->
      [one] Die Kopie übergibt { $names }.
     *[other] Die Kopie übergeben { $names }.
    }`,
    handoffLater: `{ $count ->
      [one] Sobald es zurück ist, übergibt { $names } die Kopie.
     *[other] Sobald es zurück ist, übergeben { $names } die Kopie.
    }`,
  },
} satisfies Translation<typeof t>;
