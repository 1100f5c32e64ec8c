import { translator } from '../i18n/translator.ts';

export const t = translator('relay', {
  invalidAddress:
    'This is no public address. It looks like office.example.org, 203.0.113.7 or office.example.org:24001.',
  notSaved: 'The disk did not keep the setting, so nothing was changed.',

  // Findings of connection help.
  noRelay: 'No device of the team relays',
  noRelaySeen: 'Devices in different networks, such as at home and in the office, need a relay or a VPN to meet.',
  noRelayTodo:
    'On a device that stays on, switch on "Relay for the team" under Settings, Working from home, and forward its port in the router.',
  vpnTodo: 'Or connect this device to the VPN of the office.',
  ownNoAddress: 'This device relays, but has no public address',
  ownNoAddressTodo:
    'Forward TCP port { $port } in the router to this device, and enter the public address of the router under Settings, Working from home.',
  noAddress: `{ $count ->
    [one] { $names } relays, but has no public address
   *[other] { $names } relay, but have no public address
  }`,
  noAddressSeen: 'Devices in other networks do not know where to reach the relay.',
  noAddressTodo:
    'Enter the public address on that device under Settings, Working from home. Then enter it here once, with its port, as an address to connect to.',
  portChanged: 'The port of this relay has changed',
  portChangedSeen: 'Another program holds port { $ports }, so this device listens on port { $port }.',
  portChangedTodo: 'Close that program and start Ringleaf again, or forward port { $port } in the router.',
  unreachable: `{ $count ->
    [one] The relay { $names } is not reached from here
   *[other] The relays { $names } are not reached from here
  }`,
  unreachableTodo: 'See that the relay is on and runs Ringleaf.',
  unreachableRouterTodo: 'See that its router forwards the port to it, and that its firewall lets Ringleaf through.',
  unreachableAddressTodo: 'If its public address has changed, enter the new one here, with its port.',
  refusing: `{ $count ->
    [one] { $names } is reached, but does not relay for this device
   *[other] { $names } are reached, but do not relay for this device
  }`,
  refusingTodo: 'The relay may be full, or has just been switched off. This device keeps asking.',
  relayed: `{ $count ->
    [one] { $names } is connected through a relay
   *[other] { $names } are connected through a relay
  }`,
  relayedSeen: '{ $name } is reached through { $relay }, which cannot read what it passes on.',
  blockedTodo:
    'To be reached through the relay, a device must reach the relay itself and run a current version of Ringleaf.',
});
