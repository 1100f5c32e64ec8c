import { translator } from '../i18n/translator.ts';

export const t = translator('closing', {
  readOnly: 'Read only',
  noTeam: 'In no team',
  noTeamDetail: 'This device is in no team, so it hands nothing over.',
  alone: 'On this device only',
  aloneDetail: 'Nobody else is in the team yet, so no other device has a copy.',
  onlyReadersDetail: 'The other devices may only read, so their copies do not count.',
  readerDetail: 'This device only reads, so nothing waits to be handed over.',
  keptDetail: `{ $count ->
    [one] One earlier change is kept on this device only.
   *[other] { $digits } earlier changes are kept on this device only.
  }`,
  handingOver: 'Handing over…',
  handingOverDetail: 'This device may only read now, and still hands its teammates’ changes to the other devices.',
  localOnly: `{ $amount ->
    [atLeast] { $digits } or more only here
   *[other] { $digits } only here
  }`,
  localOnlyDetail: `{ $amount ->
    [one] One record changed here is on no other device yet.
    [atLeast] { $digits } or more records changed here are on no other device yet.
   *[other] { $digits } records changed here are on no other device yet.
  }`,
  keepOn: 'Keep this device on until then.',
  copying: 'Copying { $digits }…',
  copyingDetail: `{ $count ->
    [one] One write is on the way to other devices.
   *[other] { $digits } writes are on the way to other devices.
  } That takes a moment.`,
  storing: 'Storing a file…',
  storingDetail: 'A file that was saved in another program is being stored.',
  converting: `{ $to ->
    [encrypted] Encrypting…
   *[plain] Decrypting…
  }`,
  convertingDetail: 'Closing now loses no saved data, but you may have to change the encryption again.',
  unstored: 'File not stored',
  unstoredDetail: `{ $count ->
    [one] The team does not have the last save of a file.
   *[other] The team does not have the last save of { $count } files.
  } The changes stay on this device.`,
  unstoredFile: '{ $path }: { $reason }',
  copied: 'Also on another device',
  waiting: 'Waiting for other devices',
  waitingDetail: `{ $amount ->
    [one] One record changed here is on another device too, and still has to reach more.
    [atLeast] { $digits } or more records changed here still have to reach more devices.
   *[other] { $digits } records changed here are on another device too, and still have to reach more.
  }`,
  stillJoining: `{ $count ->
    [one] { $names } is still fetching what is here.
   *[other] { $names } are still fetching what is here.
  }`,
  inheritedHints: `{ $count ->
    [one] A copy from before the last start waits here; how many others have it is not known.
   *[other] { $digits } copies from before the last start wait here; how many others have them is not known.
  }`,
  hintsForOne: `{ $count ->
    [one] A copy waits here for { $names }, and goes there as soon as it is reachable.
   *[other] { $digits } copies wait here for { $names }, and go there as soon as it is reachable.
  }`,
  hintsForSeveral: '{ $digits } copies wait here for { $names }, and go there as soon as they are reachable.',
  oneCopy: 'No second copy',
  sharedCopyDetail:
    'This device and { $names } have the same machine ID, so they share one copy. Records stored here are unavailable while this device is off.',
  singleCopyDetail: `{ $count ->
    [one] The folder { $names } keeps
   *[other] The folders { $names } keep
  } only one copy of each record. Records stored here are unavailable while this device is off.`,
  noKeepersDetail: 'No other device stores records, so they are unavailable while this device is off.',
  uncheckedDetail: 'Other devices haven’t yet confirmed that they have everything stored here.',
  copiedDetail: 'Your changes are on another device.',
  catchUp: `{ $count ->
    [one] { $names } will catch up when it’s back online.
   *[other] { $names } will catch up when they’re back online.
  }`,
  safe: 'Safe to close',
  coveredDetail: 'What was written here is on enough other devices.',
  safeDetail: 'What was written here is on enough other devices, and nothing waits to be handed over.',
});
