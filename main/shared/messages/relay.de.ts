import type { Translation } from '../i18n/translator.ts';
import type { t } from './relay.ts';

export default {
  relay: {
    invalidAddress:
      'Geben Sie eine öffentliche Adresse ein, etwa buero.example.org, 203.0.113.7 oder buero.example.org:24001.',
    notSaved: 'Die Einstellung konnte nicht gespeichert werden, deshalb wurde nichts geändert.',

    noRelay: 'Dieses Team hat keinen Vermittler',
    noRelaySeen:
      'Geräte in verschiedenen Netzwerken, etwa zu Hause und im Büro, brauchen einen Vermittler oder ein VPN.',
    noRelayTodo:
      'Aktivieren Sie auf einem Gerät, das immer läuft, „Dieses Gerät als Vermittler verwenden“ unter Einstellungen > Fernzugriff, und leiten Sie seinen Port im Router weiter.',
    vpnTodo: 'Oder verbinden Sie dieses Gerät mit dem VPN des Büros.',
    ownNoAddress: 'Dieses Gerät vermittelt, hat aber keine öffentliche Adresse',
    ownNoAddressTodo:
      'Leiten Sie im Router den TCP-Port { $port } an dieses Gerät weiter, und tragen Sie die öffentliche Adresse des Routers unter Einstellungen > Fernzugriff ein.',
    localRelayTodo: 'Ein Vermittler, der nur Geräte im eigenen Netzwerk verbindet, braucht keine öffentliche Adresse.',
    noAddress: `{ $count ->
      [one] { $names } vermittelt, hat aber keine öffentliche Adresse
     *[other] { $names } vermitteln, haben aber keine öffentliche Adresse
    }`,
    noAddressSeen: 'Geräte in anderen Netzwerken können den Vermittler nicht finden.',
    noAddressTodo:
      'Tragen Sie auf dem Vermittler unter Einstellungen > Fernzugriff die öffentliche Adresse ein. Verbinden Sie dann dieses Gerät einmal mit dieser Adresse samt Port.',
    portChanged: 'Der Port dieses Vermittlers hat sich geändert',
    portChangedSeen: 'Ein anderes Programm belegt Port { $ports }, deshalb nutzt dieses Gerät Port { $port }.',
    portChangedTodo:
      'Beenden Sie das Programm und starten Sie Ringleaf neu, oder leiten Sie im Router Port { $port } weiter.',
    unreachable: `{ $count ->
      [one] Der Vermittler { $names } ist nicht erreichbar
     *[other] Die Vermittler { $names } sind nicht erreichbar
    }`,
    unreachableTodo: 'Prüfen Sie, ob der Vermittler eingeschaltet ist und Ringleaf dort läuft.',
    unreachableRouterTodo:
      'Prüfen Sie, ob der Router des Vermittlers den Port an ihn weiterleitet und seine Firewall Ringleaf erlaubt.',
    unreachableAddressTodo:
      'Hat sich die öffentliche Adresse des Vermittlers geändert, geben Sie auf diesem Gerät die neue mit Port ein.',
    refusing: `{ $count ->
      [one] { $names } ist online, vermittelt aber nicht für dieses Gerät
     *[other] { $names } sind online, vermitteln aber nicht für dieses Gerät
    }`,
    refusingTodo:
      'Der Vermittler ist vielleicht ausgelastet oder wurde gerade deaktiviert. Dieses Gerät versucht es weiter.',
    relayed: `{ $count ->
      [one] { $names } ist über einen Vermittler verbunden
     *[other] { $names } sind über einen Vermittler verbunden
    }`,
    relayedSeen: '{ $name } wird über { $relay } erreicht. Der Vermittler kann nicht lesen, was er weiterreicht.',
    isolationTodo:
      'Wenn Ihr WLAN Verbindungen zwischen Geräten blockiert (Client- oder AP-Isolation), aktivieren Sie auf einem Gerät mit Netzwerkkabel „Dieses Gerät als Vermittler verwenden“ unter Einstellungen > Fernzugriff.',
    blockedTodo:
      'Über den Vermittler ist ein Gerät nur erreichbar, wenn es ihn selbst erreicht und eine aktuelle Version von Ringleaf nutzt.',
  },
} satisfies Translation<typeof t>;
