import { translator } from '../i18n/translator.ts';

export const t = translator('dial', {
  // The result of dialling an address that the user entered, by `DialOutcome`.
  reached: 'Connected.',
  knocking: 'Connected. Waiting to be accepted.',
  'turned-away':
    'The device at this address rejected the connection. It’s probably in another team. Check the address, or ask for an invite to that team.',
  silent: 'Connected, but the other device isn’t responding. Try restarting Ringleaf on that device.',
  'other-peer':
    'A different device is using this address. Remove /p2p/ and everything after it, or get the current address.',
  'not-ringleaf': 'Another program is using this address. Check the port in Settings > Advanced on the other device.',
  self: 'That’s this device’s address. Enter the other device’s address.',
  refused: 'The other device refused the connection. Check the port and make sure Ringleaf is running on that device.',
  unreachable: 'Couldn’t reach this address. Check that both devices are on the same network.',
  'no-such-name': 'Couldn’t find a device with this name on the network. Try its IP address instead.',
  'timed-out': 'No response. The other device may be off, on another network or behind a firewall.',
  'no-address': 'This address isn’t valid.',
  failed: 'Couldn’t connect to the device.',

  allowOnMac: 'On this Mac, allow Ringleaf in System Settings > Privacy & Security > Local Network.',
});
