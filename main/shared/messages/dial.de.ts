import type { Translation } from '../i18n/translator.ts';
import type { t } from './dial.ts';

export default {
  dial: {
    reached: 'Verbunden.',
    knocking: 'Verbunden. Die Bestätigung steht noch aus.',
    'turned-away':
      'Das Gerät unter dieser Adresse hat die Verbindung abgelehnt. Vermutlich gehört es zu einem anderen Team. Prüfen Sie die Adresse oder bitten Sie um eine Einladung in dieses Team.',
    silent: 'Verbunden, aber das andere Gerät antwortet nicht. Starten Sie Ringleaf dort neu.',
    'other-peer':
      'Unter dieser Adresse antwortet ein anderes Gerät als das genannte. Lassen Sie den Teil ab /p2p/ weg oder besorgen Sie die aktuelle Adresse.',
    'not-ringleaf':
      'Unter dieser Adresse antwortet ein anderes Programm. Prüfen Sie den Port auf dem anderen Gerät unter Einstellungen > Erweitert.',
    self: 'Das ist die Adresse dieses Geräts. Geben Sie die des anderen ein.',
    refused: 'Das andere Gerät hat die Verbindung abgelehnt. Prüfen Sie den Port und ob Ringleaf dort läuft.',
    unreachable: 'Diese Adresse ist nicht erreichbar. Prüfen Sie, ob beide Geräte im selben Netzwerk sind.',
    'no-such-name': 'In diesem Netzwerk ist kein Gerät mit diesem Namen bekannt. Versuchen Sie seine IP-Adresse.',
    'timed-out': 'Keine Antwort. Das andere Gerät ist aus, in einem anderen Netzwerk oder hinter einer Firewall.',
    'no-address': 'Diese Adresse ist ungültig.',
    failed: 'Die Verbindung zum Gerät ist fehlgeschlagen.',

    allowOnMac:
      'Erlauben Sie Ringleaf auf diesem Mac unter Systemeinstellungen > Datenschutz & Sicherheit > Lokales Netzwerk.',
  },
} satisfies Translation<typeof t>;
