import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('copies', {
  savedState: 'Saved state',
  saving: 'Saving…',
  saveFailed: 'Not saved',
  unsaved: 'Not saved yet',
  new: 'New',
  saved: 'Saved',
  onThisDevice: 'On this device',
  onOneDevice: 'On one device',
  onDevices: 'On { $count } devices',
  onSomeDevices: 'On { $count } of { $wanted } devices',
  mayHaveNewer: `{ $count ->
    [one] { $names } is away and may have newer changes.
   *[other] { $names } are away and may have newer changes.
  }`,
  unreadTitle: `{ $count ->
    [one] This is on another device
   *[other] This is on other devices
  }`,
  unreadText: `{ $count ->
    [one] It is kept on { $names }, which is off or out of reach. It opens by itself when that device is back.
   *[other] It is kept on { $names }, which are off or out of reach. It opens by itself when one of them is back.
  }`,

  copiesTitle: 'Where the copies are',
  copiesOf: 'Where the copies of { $key } are',
  refresh: 'Ask again',
  retry: 'Try again',
  lookingUp: 'Asking those who keep it…',
  lookupFailed: 'That cannot be found out now. { $error }',
  lookupStale: 'This may be old. { $error }',
  showOnRing: 'Why on these devices',
  thisDevice: 'this device',
  suspect: 'in doubt',
  offlineFor: 'away for { $span }',
  zone: 'zone { $zone }',
  summary: `{ $held } of { $wanted ->
    [one] 1 copy
   *[other] { $wanted } copies
  } on disk.`,
  summaryWithZones: `{ $held } of { $wanted ->
    [one] 1 copy
   *[other] { $wanted } copies
  } on disk, in { $zones ->
    [one] one zone
   *[other] { $zones } zones
  }.`,
  summaryUnknown: `{ $count ->
    [one] One device could not be asked.
   *[other] { $count } devices could not be asked.
  }`,
  held: `{ $role ->
    [fallback] Has it on disk, standing in for one that is away
   *[primary] Has it on disk
  }`,
  older: `{ $role ->
    [fallback] Has an older version, standing in for one that is away.
   *[primary] Has an older version.
  }`,
  missing: 'Has no copy yet.',
  silent: 'Did not answer: not known.',
  offline: 'Away: not known.',
  repairLocal: 'It comes by itself.',
  repairNow: 'It gets what it lacks by itself.',
  repairLater: 'When it returns, it gets what it lacks from the others.',
  twoNames: '{ $first } and { $second }',
  handoffNow: `{ $count ->
    [one] { $names } hands it over.
   *[other] { $names } hand it over.
  }`,
  handoffLater: `{ $count ->
    [one] When it returns, { $names } hands it over.
   *[other] When it returns, { $names } hand it over.
  }`,
});
