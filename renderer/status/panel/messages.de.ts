import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  statusPanel: {
    devices: 'Andere Geräte',
    here: 'online',
    away: 'offline',
    awayFor: 'offline ({ $span })',
    shouldBeHere: 'Eingeschaltet, aber nicht erreichbar?',
    findOutWhy: 'Ursache finden',
    showAll: 'Alle { $count } anzeigen',
    showFewer: 'Weniger anzeigen',
    recent: 'Zuletzt auf diesem Gerät',
    jobState: `{ $state ->
      [done] Fertig.
      [stopped] Angehalten nach { $done } von { $total }.
      [failed] Fehlgeschlagen.
      [undoing] Wird rückgängig gemacht: { $done } von { $total }.
      [undone] Rückgängig gemacht.
     *[running] { $done } von { $total }.
    }`,
    relinking: 'Links werden aktualisiert…',
    jobFailed: 'Fehler: { $count }.',
    jobKept: 'Wegen späterer Arbeit behalten: { $count }.',
    show: 'Anzeigen',
    stop: 'Anhalten',
    undo: 'Rückgängig',
    notOwn: 'Aus einem früheren Fenster oder einem anderen Programm',

    closingTitle: `{ $verdict ->
      [saving] Gleich
      [waiting] Lassen Sie dieses Gerät besser an
      [here-only] Nein: Manche Einträge sind nur hier
      [one-copy] Manche Einträge haben keine zweite Kopie
      [alone] Beenden ändert nichts
      [unstored] Nein: Eine gespeicherte Datei ist nur hier
      [read-only] Dieses Gerät kann nichts speichern
     *[other] Ja, dieses Gerät kann beendet werden
    }`,
    inFlight: 'Wird gerade kopiert',
    unconfirmed: 'Einträge, die auf weitere Geräte warten',
    localOnly: 'Einträge auf keinem anderen Gerät',
    hintsFor: `Wartet hier auf { $name } ({ $liveness ->
      [alive] erreichbar
      [suspect] antwortet nicht
     *[down] nicht erreichbar
    })`,
    handingOver: 'Wird an { $name } übergeben',
    partitions: `{ $count ->
      [one] 1 Teil der Einträge
     *[other] { $count } Teile der Einträge
    }`,
    partitionsToFetch: 'Teile der Einträge, die dieses Gerät noch holt',
    closingScope: 'Gezählt wird, was seit dem Start auf diesem Gerät geschrieben wurde.',
    closingFigures: 'Einzelheiten',
  },
} satisfies Translation<typeof t>;
