import { translator } from '../i18n/translator.ts';

export const t = translator('dial', {
  // The result of dialling an address that the user entered, by `DialOutcome`.
  reached: 'Reached.',
  knocking: 'Connected; waiting to be let in.',
  'turned-away':
    'A Ringleaf device answers there, but it does not let this one in: most likely it is of another team. Ask for an invitation to that team, or check the address.',
  silent: 'Connected, but nothing came back. The other device may be hanging; start Ringleaf there again.',
  'other-peer':
    'Another device answers at this address than the one that it names. Leave out the part from /p2p/ on, or get the present address.',
  'not-ringleaf':
    'Something answers there, but it is not Ringleaf. Check the port: the other device shows its addresses under Settings, Advanced.',
  self: 'That is the address of this device. Enter the one of the other.',
  refused:
    'Refused: the other device is there, but nothing listens at this port. Start Ringleaf there, and check the port.',
  unreachable: "No way leads there from this device's network. Are both in the same network?",
  'no-such-name': 'No device of this name is known on this network. Try its number address instead.',
  'timed-out': 'No answer. The other device is off, in another network, or a firewall keeps it apart.',
  'no-address': 'This is no address that can be dialled.',
  failed: 'It could not be reached.',

  allowOnMac: 'On this Mac, allow Ringleaf under System Settings, Privacy & Security, Local Network.',
});
