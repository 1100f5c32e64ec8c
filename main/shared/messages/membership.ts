import { translator } from '../i18n/translator.ts';

export const t = translator('membership', {
  joinAdvice: `{ $outcome ->
    [timed-out] If it is on and in this network, a firewall drops the connection: allow Ringleaf in the firewall of both devices. Guest Wi-Fi often blocks it too. From another network, the team needs a relay that is on, or a VPN.
    [unreachable] It is off or in another network, or its firewall rejects the connection. From another network, the team needs a relay that is on, or a VPN.
    [refused] It refuses the connection: start Ringleaf there, or allow Ringleaf in its firewall.
   *[other] It has to be on, with Ringleaf running, and in a network that leads here.
  }`,
  removedBy:
    'This device is no longer in the team: removed from the team by { $name }. It keeps what it has, to be read and exported; join again with a new invite.',
  removedWithInviter:
    'This device is no longer in the team: the device that let it in had been removed before. It keeps what it has, to be read and exported; join again with a new invite.',
  foreignRecords:
    'This data folder holds records of the team "{ $team }". Join that team again, or start with an empty folder and import what "ringleaf export --from" makes of this one.',

  inviteNotFound: 'There is no open invitation with this id: it expired, or was withdrawn.',
  inviteUsed: 'This invitation was used already: who came by it can only be removed from the team.',
  tooManyInvites: '{ $max } invitations are open: withdraw some first.',

  guestGone: 'This device does not ask any more. It can ask again.',
  hostNotFound: 'Nobody nearby lets you in under this id now. Look at the list again.',
  hostUnreachable: 'The other device cannot be reached. { $advice }',
  hostClosed: 'The other device does not answer, or lets nobody in any more.',
  hostUnattended: 'Nobody has answered on the other device. Ask again when somebody is there.',
  hostBusy: 'Another device is asking just now. Try again in a moment.',
  hostRefused: 'The other device does not let you in. It hears you again after two minutes; a link works at once.',
  hostAnswerInvalid: 'The answer of the other device is not sound.',
  pairingFailed: 'Something went wrong. Ask again, or use a link.',

  portInUse:
    'This device cannot listen on { $address }: something else listens there. Stop it, or start Ringleaf with another --listen.',
  cannotListen:
    'This device cannot listen on { $address }: { $reason }. Mend that, or start Ringleaf with another --listen.',
  protectionNeeded: 'Encrypted data needs a passphrase or the keychain. To go without, switch encryption off first.',
  archiveNeedsProtection:
    'The folder { $folder } in the data folder is still encrypted, and needs a passphrase or the keychain. Bring its records back and delete it first.',
  otherUnlockWords:
    'These unlock words do not open this data. They are for another computer or team, are from an earlier sheet, or are mistyped.',
  newPassphraseShort: 'The new passphrase needs at least { $min } characters.',
  archiveLocked:
    'The folder { $folder } is encrypted with other unlock words. "ringleaf export --from" reads it with those words.',
  keychainNeedsDesktop: 'Only the desktop app can use the keychain of this computer. A passphrase works everywhere.',
});
