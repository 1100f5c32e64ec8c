import type { Translation } from '../i18n/translator.ts';
import type { t } from './dial.ts';

export default {
  dial: {
    reached: 'Erreicht.',
    knocking: 'Verbunden; wartet darauf, hereingelassen zu werden.',
    'turned-away':
      'Dort antwortet ein Ringleaf-Gerät, lässt dieses aber nicht herein: Vermutlich gehört es zu einem anderen Team. Bitten Sie um eine Einladung in dieses Team oder prüfen Sie die Adresse.',
    silent: 'Verbunden, aber ohne Antwort. Vielleicht hängt das andere Gerät; starten Sie Ringleaf dort neu.',
    'other-peer':
      'Unter dieser Adresse antwortet ein anderes Gerät als das genannte. Lassen Sie den Teil ab /p2p/ weg oder besorgen Sie die aktuelle Adresse.',
    'not-ringleaf':
      'Dort antwortet etwas, aber nicht Ringleaf. Prüfen Sie den Port: Das andere Gerät zeigt seine Adressen unter „Erweiterte Einstellungen“.',
    self: 'Das ist die Adresse dieses Geräts. Geben Sie die des anderen ein.',
    refused:
      'Abgelehnt: Das andere Gerät ist da, nimmt an diesem Port aber nichts an. Starten Sie dort Ringleaf und prüfen Sie den Port.',
    unreachable: 'Aus dem Netzwerk dieses Geräts führt kein Weg dorthin. Sind beide im selben Netzwerk?',
    'no-such-name': 'In diesem Netzwerk ist kein Gerät mit diesem Namen bekannt. Versuchen Sie seine IP-Adresse.',
    'timed-out': 'Keine Antwort. Das andere Gerät ist aus, in einem anderen Netzwerk oder hinter einer Firewall.',
    'no-address': 'Mit dieser Adresse lässt sich keine Verbindung aufbauen.',
    failed: 'Das Gerät wurde nicht erreicht.',

    allowOnMac:
      'Erlauben Sie Ringleaf auf diesem Mac unter Systemeinstellungen, Datenschutz & Sicherheit, Lokales Netzwerk.',
  },
} satisfies Translation<typeof t>;
