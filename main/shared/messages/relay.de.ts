import type { Translation } from '../i18n/translator.ts';
import type { t } from './relay.ts';

export default {
  relay: {
    invalidAddress:
      'Das ist keine öffentliche Adresse. Sie sieht aus wie buero.example.org, 203.0.113.7 oder buero.example.org:24001.',
    notSaved: 'Die Einstellung konnte nicht gespeichert werden, deshalb wurde nichts geändert.',

    noRelay: 'Kein Gerät des Teams vermittelt',
    noRelaySeen:
      'Geräte in verschiedenen Netzwerken, etwa zu Hause und im Büro, brauchen einen Vermittler oder ein VPN.',
    noRelayTodo:
      'Schalten Sie auf einem Gerät, das immer läuft, unter Einstellungen, Von zu Hause arbeiten „Für das Team vermitteln“ ein, und leiten Sie seinen Port im Router weiter.',
    vpnTodo: 'Oder verbinden Sie dieses Gerät mit dem VPN des Büros.',
    ownNoAddress: 'Dieses Gerät vermittelt, hat aber keine öffentliche Adresse',
    ownNoAddressTodo:
      'Leiten Sie im Router den TCP-Port { $port } an dieses Gerät weiter, und tragen Sie die öffentliche Adresse des Routers unter Einstellungen, Von zu Hause arbeiten ein.',
    noAddress: `{ $count ->
      [one] { $names } vermittelt, hat aber keine öffentliche Adresse
     *[other] { $names } vermitteln, haben aber keine öffentliche Adresse
    }`,
    noAddressSeen: 'Geräte in anderen Netzwerken wissen nicht, wo sie den Vermittler erreichen.',
    noAddressTodo:
      'Tragen Sie die öffentliche Adresse auf jenem Gerät unter Einstellungen, Von zu Hause arbeiten ein. Geben Sie sie dann hier einmal mit Port als Adresse zum Verbinden ein.',
    portChanged: 'Der Port dieses Vermittlers hat sich geändert',
    portChangedSeen: 'Ein anderes Programm belegt Port { $ports }, deshalb nutzt dieses Gerät Port { $port }.',
    portChangedTodo:
      'Beenden Sie jenes Programm und starten Sie Ringleaf neu, oder leiten Sie im Router Port { $port } weiter.',
    unreachable: `{ $count ->
      [one] Der Vermittler { $names } ist von hier nicht erreichbar
     *[other] Die Vermittler { $names } sind von hier nicht erreichbar
    }`,
    unreachableTodo: 'Prüfen Sie, ob der Vermittler eingeschaltet ist und Ringleaf dort läuft.',
    unreachableRouterTodo:
      'Prüfen Sie, ob sein Router den Port an ihn weiterleitet und seine Firewall Ringleaf erlaubt.',
    unreachableAddressTodo: 'Hat sich seine öffentliche Adresse geändert, geben Sie hier die neue mit Port ein.',
    refusing: `{ $count ->
      [one] { $names } ist erreichbar, vermittelt aber nicht für dieses Gerät
     *[other] { $names } sind erreichbar, vermitteln aber nicht für dieses Gerät
    }`,
    refusingTodo: 'Der Vermittler ist vielleicht ausgelastet oder wurde eben ausgeschaltet. Dieses Gerät fragt weiter.',
    relayed: `{ $count ->
      [one] { $names } ist über einen Vermittler verbunden
     *[other] { $names } sind über einen Vermittler verbunden
    }`,
    relayedSeen: '{ $name } wird über { $relay } erreicht. Der Vermittler kann nicht lesen, was er weiterreicht.',
    blockedTodo:
      'Über den Vermittler ist ein Gerät nur erreichbar, wenn es ihn selbst erreicht und eine aktuelle Version von Ringleaf nutzt.',
  },
} satisfies Translation<typeof t>;
