import type { Translation } from '../i18n/translator.ts';
import type { t } from './health.ts';

export default {
  health: {
    diskHung: 'Der Datenträger reagiert nicht',
    diskHungSeen:
      'Ein Schreibvorgang dauert schon länger als { $span }. Auf diesem Datenträger kann nichts gespeichert werden.',
    diskHungTodo:
      'Prüfen Sie den Datenträger mit dem Datenordner und Netzlaufwerke für Spiegelordner oder Sicherungen. Das Speichern wird automatisch fortgesetzt.',
    diskSlow: 'Der Datenträger ist langsam',
    diskSlowSeen: 'Schreibvorgänge dauerten zuletzt länger als { $span }.',
    diskSlowTodo:
      'Prüfen Sie, ob ein anderes Programm den Datenträger auslastet, oder verschieben Sie den Datenordner auf einen schnelleren.',
    peerDiskHung: `{ $count ->
      [one] Der Datenträger von { $names } reagiert nicht
     *[other] Die Datenträger von { $names } reagieren nicht
    }`,
    peerDiskHungSeen: 'Änderungen werden dort erst gespeichert, wenn der Datenträger wieder reagiert.',
    peerDiskSlow: `{ $count ->
      [one] Der Datenträger von { $names } ist langsam
     *[other] Die Datenträger von { $names } sind langsam
    }`,
    peerDiskTodo: 'Öffnen Sie dort die Verbindungshilfe, oder führen Sie „ringleaf doctor“ aus.',
    linkSlow: `{ $count ->
      [one] Die Verbindung zu { $names } ist langsam
     *[other] Die Verbindungen zu { $names } sind langsam
    }`,
    linkDelaySeen: '{ $name } antwortet erst nach mindestens { $ms } ms.',
    linkRateSeen: 'Übertragungen mit { $name } laufen mit etwa { $kilobytes } kB/s.',
    linkSlowTodo:
      'Die Synchronisierung läuft weiter, dauert aber länger. Verwenden Sie ein Kabel oder gehen Sie näher an den WLAN-Router, und prüfen Sie, ob eines der Geräte überlastet ist.',
  },
} satisfies Translation<typeof t>;
