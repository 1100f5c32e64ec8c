import { translator } from '../i18n/translator.ts';

export const t = translator('health', {
  diskHung: 'The disk isn’t responding',
  diskHungSeen: 'A write has been waiting for more than { $span }. Nothing can be saved to this disk.',
  diskHungTodo:
    'Check the disk that holds the data folder, and any network drive used for mirrors or backups. Saving resumes automatically.',
  diskSlow: 'The disk is slow',
  diskSlowSeen: 'Recent writes took more than { $span }.',
  diskSlowTodo: 'Check whether another program is keeping the disk busy, or move the data folder to a faster disk.',
  peerDiskHung: `{ $count ->
    [one] The disk on { $names } isn’t responding
   *[other] The disks on { $names } aren’t responding
  }`,
  peerDiskHungSeen: 'Changes can’t be saved on that device until the disk recovers.',
  peerDiskSlow: `{ $count ->
    [one] The disk on { $names } is slow
   *[other] The disks on { $names } are slow
  }`,
  peerDiskTodo: 'On that device, open Connection help or run "ringleaf doctor".',
  linkSlow: `{ $count ->
    [one] The connection to { $names } is slow
   *[other] The connections to { $names } are slow
  }`,
  linkDelaySeen: '{ $name } takes at least { $ms } ms to respond.',
  linkRateSeen: 'Transfers with { $name } run at about { $kilobytes } kB/s.',
  linkSlowTodo:
    'Syncing continues, but takes longer. Use a cable or move closer to the Wi-Fi access point, and check that neither device is overloaded.',
});
