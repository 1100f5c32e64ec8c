import { translator } from '../i18n/translator.ts';

export const t = translator('membership', {
  joinAdvice: `{ $outcome ->
    [timed-out] If the device is on and on this network, a firewall is blocking the connection. Allow Ringleaf through the firewall on both devices. Guest Wi-Fi often blocks connections too. To connect from another network, you need an online relay or a VPN.
    [unreachable] The device is off or on another network, or its firewall rejected the connection. To connect from another network, you need an online relay or a VPN.
    [refused] The connection was refused. Start Ringleaf on that device, or allow Ringleaf through its firewall.
   *[other] Make sure the device is on, running Ringleaf and reachable from this network.
  }`,
  removedBy:
    'This device was removed from the team by { $name }. You can still read and export its data. To rejoin, ask for a new invite.',
  removedWithInviter:
    'This device is no longer in the team because the device that invited it had already been removed or made read-only. You can still read and export its data. To rejoin, ask for a new invite.',
  leaveWaiting:
    'This device will leave the team once enough devices have its data. Waiting for: { $names }. Devices must be online and have free disk space.',
  foreignRecords:
    'This data folder contains data from the team "{ $team }". Rejoin that team, or export the data with "ringleaf export --from" and import it using an empty data folder.',

  inviteNotFound: 'Couldn’t find this invite. It may have expired or been revoked.',
  inviteUsed: 'This invite has already been used. To revoke access, remove the device from the team.',
  tooManyInvites: 'You’ve reached the limit of { $max } pending invites. Revoke one and try again.',

  guestGone: 'This join request is no longer active. Try again from the other device.',
  hostNotFound: 'This team is no longer available nearby. Check the list and try again.',
  hostUnreachable: 'Couldn’t reach the other device. { $advice }',
  hostClosed: 'The other device isn’t responding or is no longer accepting requests.',
  hostUnattended: 'No one responded to your request. Try again when someone is at the other device.',
  hostBusy: 'Another device is asking to join. Try again in a moment.',
  hostRefused: 'Your request was declined. Try again in two minutes, or use an invite link.',
  hostAnswerInvalid: 'The other device sent an invalid response.',
  pairingFailed: 'Couldn’t join the team. Try again, or use an invite link.',

  portInUse:
    'Couldn’t listen on { $address } because another program is using it. Quit that program, or start Ringleaf with a different --listen address.',
  cannotListen:
    'Couldn’t listen on { $address }: { $reason }. Fix the problem, or start Ringleaf with a different --listen address.',
  protectionNeeded:
    'Encrypted data needs a passphrase or the keychain. To remove protection, turn off encryption first.',
  archiveNeedsProtection:
    'The folder { $folder } in the data folder is still encrypted and needs a passphrase or the keychain. Restore its data and delete the folder first.',
  otherUnlockWords:
    'These words don’t unlock this data. They may be mistyped, out of date, or for another computer or team.',
  newPassphraseShort: 'The new passphrase must be at least { $min } characters.',
  archiveLocked:
    'The folder { $folder } was encrypted with different unlock words. Use those words with "ringleaf export --from" to read it.',
  keychainNeedsDesktop: 'The keychain is only available in the desktop app. Use a passphrase instead.',
});
