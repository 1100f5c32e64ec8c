import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('copies', {
  savedState: 'Save status',
  saving: 'Saving…',
  saveFailed: 'Not saved',
  unsaved: 'Not saved yet',
  new: 'New',
  saved: 'Saved',
  onThisDevice: 'On this device',
  onOneDevice: 'On 1 device',
  onDevices: 'On { $count } devices',
  onSomeDevices: 'On { $count } of { $wanted } devices',
  mayHaveNewer: `{ $count ->
    [one] { $names } isn’t connected and may have newer changes.
   *[other] { $names } aren’t connected and may have newer changes.
  }`,
  unreadTitle: `{ $count ->
    [one] This item is on another device
   *[other] This item is on other devices
  }`,
  unreadText: `{ $count ->
    [one] { $names } isn’t connected. The item will open automatically when that device reconnects.
   *[other] { $names } aren’t connected. The item will open automatically when one of them reconnects.
  }`,

  copiesTitle: 'Copies',
  copiesOf: 'Copies of { $key }',
  refresh: 'Refresh',
  retry: 'Try again',
  lookingUp: 'Checking devices…',
  lookupFailed: 'Couldn’t check copies. { $error }',
  lookupStale: 'This list may be out of date. { $error }',
  showOnRing: 'Show in Ring',
  thisDevice: 'this device',
  suspect: 'not responding',
  offlineFor: 'offline for { $span }',
  zone: 'zone { $zone }',
  summary: `{ $held } of { $wanted ->
    [one] 1 copy
   *[other] { $wanted } copies
  } saved.`,
  summaryWithZones: `{ $held } of { $wanted ->
    [one] 1 copy
   *[other] { $wanted } copies
  } saved in { $zones ->
    [one] 1 zone
   *[other] { $zones } zones
  }.`,
  summaryUnknown: `{ $count ->
    [one] Couldn’t check 1 device.
   *[other] Couldn’t check { $count } devices.
  }`,
  held: `{ $role ->
    [fallback] Saved on behalf of a disconnected device
   *[primary] Saved
  }`,
  older: `{ $role ->
    [fallback] Has an older version on behalf of a disconnected device.
   *[primary] Has an older version.
  }`,
  missing: 'No copy yet.',
  silent: 'Not responding. Status unknown.',
  offline: 'Offline. Status unknown.',
  repairLocal: 'Will sync automatically.',
  repairNow: 'Will sync automatically.',
  repairLater: 'Will sync once connected.',
  twoNames: '{ $first } and { $second }',
  handoffNow: `{ $count ->
    [one] { $names } is sending the latest version.
   *[other] { $names } are sending the latest version.
  }`,
  handoffLater: `{ $count ->
    [one] { $names } will send the latest version once connected.
   *[other] { $names } will send the latest version once connected.
  }`,
});
