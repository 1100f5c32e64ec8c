import { translator } from '../i18n/translator.ts';

export const t = translator('closing', {
  readOnly: 'Read-only',
  noTeam: 'No team',
  noTeamDetail: 'This device isn’t in a team, so there’s nothing to sync.',
  alone: 'On this device only',
  aloneDetail: 'This is the only device in the team, so there are no other copies.',
  onlyReadersDetail: 'All other devices are read-only, so their copies don’t count.',
  readerDetail: 'This device is read-only, so it has no changes to sync.',
  keptDetail: `{ $count ->
    [one] 1 earlier change is only on this device.
   *[other] { $digits } earlier changes are only on this device.
  }`,
  handingOver: 'Transferring data…',
  handingOverDetail: 'This device is now read-only and is still syncing teammates’ changes to other devices.',
  localOnly: `{ $amount ->
    [atLeast] { $digits }+ not synced
   *[other] { $digits } not synced
  }`,
  localOnlyDetail: `{ $amount ->
    [one] Changes to 1 item are only on this device.
    [atLeast] Changes to at least { $digits } items are only on this device.
   *[other] Changes to { $digits } items are only on this device.
  }`,
  keepOn: 'Keep this device on until syncing finishes.',
  changesHere: `{ $count ->
    [one] 1 change is only on this computer
   *[other] { $count } changes are only on this computer
  }`,
  changesHereAtLeast: `{ $count ->
    [one] At least 1 change is only on this computer
   *[other] At least { $count } changes are only on this computer
  }`,
  changesHereDetail: 'Changes sync automatically when this computer and another device are online.',
  otherDataDetail: 'Some data hasn’t synced yet. It will sync when this computer and another device are online.',
  syncing: 'Syncing…',
  syncingDetail: 'Syncing with other devices. This should only take a moment.',
  needsCopiesDetail: 'Your latest changes are on another device but need to sync to more.',
  copying: 'Syncing { $digits }…',
  copyingDetail: `{ $count ->
    [one] Syncing 1 change to other devices.
   *[other] Syncing { $digits } changes to other devices.
  } This should only take a moment.`,
  receivingDetail: 'A file is being added. Keep Ringleaf running until it’s stored.',
  storing: 'Saving file…',
  storingDetail: 'Saving changes made to a file in another app.',
  converting: `{ $to ->
    [encrypted] Encrypting…
   *[plain] Decrypting…
  }`,
  convertingDetail:
    'If you close now, your saved data is safe, but you may need to change the encryption setting again.',
  unstored: 'File not saved',
  unstoredDetail: `{ $count ->
    [one] The latest changes to 1 file weren’t saved to the team.
   *[other] The latest changes to { $count } files weren’t saved to the team.
  } They’re still on this device.`,
  unstoredTodo: 'Keep these files where they are, and fix the cause shown for each. Ringleaf retries automatically.',
  beingWritten: `{ $count ->
    [one] 1 file is still being saved
   *[other] { $count } files are still being saved
  }`,
  unstoredFile: '{ $path }: { $reason }',
  copied: 'Also on another device',
  waiting: 'Sync pending',
  waitingDetail: `{ $amount ->
    [one] 1 changed item is on another device but needs to sync to more.
    [atLeast] At least { $digits } changed items need to sync to more devices.
   *[other] { $digits } changed items are on another device but need to sync to more.
  }`,
  stillJoining: `{ $count ->
    [one] { $names } is still downloading data from this device.
   *[other] { $names } are still downloading data from this device.
  }`,
  inheritedHints: `{ $count ->
    [one] 1 change from before the last restart still needs to sync, and may not be on other devices.
   *[other] { $digits } changes from before the last restart still need to sync, and may not be on other devices.
  }`,
  hintsForOne: `{ $count ->
    [one] 1 change will sync to { $names } when that device is online.
   *[other] { $digits } changes will sync to { $names } when that device is online.
  }`,
  hintsForSeveral: '{ $digits } changes will sync to { $names } when they’re online.',
  oneCopy: 'No second copy',
  sharedCopyDetail:
    'This device and { $names } have the same machine ID, so they share one copy. Items stored on this device are unavailable while it’s off.',
  singleCopyDetail: `{ $count ->
    [one] The folder { $names } keeps
   *[other] The folders { $names } keep
  } only one copy of each item. Items stored on this device are unavailable while it’s off.`,
  noKeepersDetail: 'No other device stores the team’s items, so they’re unavailable while this device is off.',
  uncheckedDetail: 'Other devices haven’t yet confirmed that they have everything on this device.',
  unsyncedSettingsDetail: 'Changes to folder or team settings haven’t synced to another device yet.',
  copiedDetail: 'Your changes are on another device.',
  catchUp: `{ $count ->
    [one] { $names } will sync when it’s back online.
   *[other] { $names } will sync when they’re back online.
  }`,
  indirect: `{ $count ->
    [one] { $names } is online but not connected to this device.
   *[other] { $names } are online but not connected to this device.
  } Changes sync through other devices.`,
  safe: 'Safe to close',
  coveredDetail: 'Your changes are synced to enough other devices.',
  safeDetail: 'Your changes are on enough other devices, and there’s nothing left to sync.',
});
