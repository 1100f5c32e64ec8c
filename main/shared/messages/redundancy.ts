import { translator } from '../i18n/translator.ts';

export const t = translator('redundancy', {
  absent: `{ $count ->
    [one] { $names } has been offline for a long time
   *[other] { $names } have been offline for a long time
  }`,
  absentFor: '{ $name } has been offline for { $days } days.',
  absentTodo: `{ $count ->
    [one] Start Ringleaf on that device. If it’s lost or broken, remove it in Team or with “ringleaf remove”.
   *[other] Start Ringleaf on those devices. If one is lost or broken, remove it in Team or with “ringleaf remove”.
  }`,
  turnOn: `{ $count ->
    [one] Turn on that device and open Ringleaf to sync its data.
   *[other] Turn on one of these devices and open Ringleaf to sync its data.
  }`,
  complete: 'The other devices have enough copies of all synced data.',
  short: 'Up to { $percent }% of the team’s data has fewer copies than it should.',
  fewest: `{ $count ->
    [0] Some data may exist only on offline devices.
    [one] Some data has only one copy left.
   *[other] At least { $count } copies remain.
  }`,
  lowDisk: 'This device needs more free disk space to store extra copies.',
  waitingFor: `{ $count ->
    [one] Syncing can’t finish while { $names } is offline. Start Ringleaf on that device, or remove it in Team if it’s lost.
   *[other] Syncing can’t finish while { $names } are offline. Start Ringleaf on those devices, or remove lost ones in Team.
  }`,
  lastOwner: `{ $count ->
    [one] This device may have the only copies of some data, so it wasn’t removed. Start Ringleaf on it and leave the team there, or accept the loss with the option “force” (--force).
   *[other] These devices may have the only copies of some data, so they weren’t removed. Start Ringleaf on them and leave the team there, or accept the loss with the option “force” (--force).
  }`,
  removedLastOwner:
    'A removed device may have the only copies of some data. Keep its data folder: to recover the data, rejoin with a new invite and restore it.',
});
