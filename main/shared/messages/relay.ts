import { translator } from '../i18n/translator.ts';

export const t = translator('relay', {
  invalidAddress: 'Enter a public address such as office.example.org, 203.0.113.7 or office.example.org:24001.',
  notSaved: 'Couldn’t save the setting to disk. Nothing was changed.',

  // Findings of connection help.
  noRelay: 'This team has no relay',
  noRelaySeen: 'Devices on different networks, such as at home and in the office, need a relay or a VPN to connect.',
  noRelayTodo:
    'On a device that stays on, turn on “Use this device as a relay” in Settings > Remote access, then forward its port on the router.',
  vpnTodo: 'Or connect this device to your office VPN.',
  ownNoAddress: 'This device is a relay but has no public address',
  ownNoAddressTodo:
    'On your router, forward TCP port { $port } to this device. Then enter the router’s public address in Settings > Remote access.',
  localRelayTodo: 'A relay that only connects devices on its own network doesn’t need a public address.',
  noAddress: `{ $count ->
    [one] { $names } is a relay but has no public address
   *[other] { $names } are relays but have no public address
  }`,
  noAddressSeen: 'Devices on other networks can’t find the relay.',
  noAddressTodo:
    'On the relay, enter the public address in Settings > Remote access. Then connect to that address and port once from this device.',
  portChanged: 'This relay’s port has changed',
  portChangedSeen: 'Another program is using port { $ports }, so this device is listening on port { $port }.',
  portChangedTodo: 'Quit that program and restart Ringleaf, or forward port { $port } on your router.',
  unreachable: `{ $count ->
    [one] Can’t reach the relay { $names }
   *[other] Can’t reach the relays { $names }
  }`,
  unreachableTodo: 'Check that the relay is on and running Ringleaf.',
  unreachableRouterTodo: 'Check that the relay’s router forwards the port and its firewall allows Ringleaf.',
  unreachableAddressTodo: 'If the relay’s public address has changed, enter the new address and port on this device.',
  refusing: `{ $count ->
    [one] { $names } is online but isn’t relaying for this device
   *[other] { $names } are online but aren’t relaying for this device
  }`,
  refusingTodo: 'The relay may be at capacity or may have just been turned off. This device will keep trying.',
  relayed: `{ $count ->
    [one] { $names } is connected through a relay
   *[other] { $names } are connected through a relay
  }`,
  relayedSeen: '{ $name } is connected through { $relay }, which can’t read the data it relays.',
  isolationTodo:
    'If your Wi-Fi blocks connections between devices (client or AP isolation), turn on “Use this device as a relay” in Settings > Remote access on a wired device.',
  blockedTodo: 'To connect through the relay, a device must be able to reach it and run a current version of Ringleaf.',
});
