import { translator } from '../i18n/translator.ts';

export const t = translator('findings', {
  // Each finding has a title, observations (`…Seen`) and advice (`…Todo`).
  allWell: 'Nothing is wrong',
  allWellSeen: `{ $reached } of { $count ->
    [one] 1 other device
   *[other] { $count } other devices
  } { $reached ->
    [one] is
   *[other] are
  } reached.`,
  noTeam: 'This device is in no team yet',
  noTeamTodo: 'Start a team, or join one with an invitation from a teammate.',
  removed: 'This device is no longer in its team',
  removedSeen: 'It was removed from the team.',
  removedBySeen: 'It was removed from the team by { $name }.',
  removedTodo: 'Ask a teammate for a new invitation. What is here can still be read and exported.',
  alone: 'Nobody else is in the team',
  aloneSeen: 'So nothing is kept on a second device, and there is nobody to reach.',
  aloneTodo: 'Invite another device under Team, or with "ringleaf invite".',
  quarantined: 'This device takes no part in its team for now',
  quarantinedCopyTodo:
    'If the folder runs twice, stop one of the two; to keep both, start one with "ringleaf start --new-identity --join INVITE".',
  quarantinedBackupTodo: 'If it was put back from a backup, see that another device of the team is reached.',

  diskFull: 'The disk is full: this device takes no writes',
  diskReadOnly: 'The disk refuses: this device takes no writes',
  diskReadOnlyTodo: 'Make room on the disk that holds the data folder, or see why it refuses. It goes on by itself.',
  diskSpaceSeen: '{ $megabytes } MB are left on its disk.',
  diskLow: 'The disk is almost full',
  diskLowSeen: 'This device stores no files or large values for its teammates.',
  diskLowTodo: 'Make room on the disk that holds the data folder, before it refuses.',
  peerDiskLow: `{ $count ->
    [one] 1 other device is low on disk space
   *[other] { $count } other devices are low on disk space
  }`,
  peerDiskLowTodo: 'Free space there. What was refused is then copied automatically.',
  damaged: `{ $count ->
    [one] 1 record on this disk is damaged
   *[other] { $digits } records on this disk are damaged
  }`,
  damagedSeen: 'What is damaged is never shown; nobody who is reached has it whole.',
  damagedTodo: 'Bring the devices back that keep it: it is fetched from them by itself.',
  checkDiskTodo: 'If it happens again, have the disk checked.',
  repaired: `{ $count ->
    [one] 1 row on this disk was found damaged
   *[other] { $digits } rows on this disk were found damaged
  }`,
  repairedSeen: 'What was damaged is fetched again from the others.',

  clockSeen: `{ $direction ->
    [ahead] The clock of { $name } is { $span } ahead of this one.
   *[behind] The clock of { $name } is { $span } behind this one.
  }`,
  ownClock: `{ $direction ->
    [ahead] The clock of this device is { $span } ahead of the others
   *[behind] The clock of this device is { $span } behind the others
  }`,
  clocksDiffer: 'The clocks of this device and { $names } differ by { $span }',
  clocksWrong: `{ $count ->
    [one] The clock of { $names } is wrong
   *[other] The clocks of { $names } are wrong
  }`,
  clockTodo: `{ $whose ->
    [own] Let this device set its time from the network.
    [unknown] Let the device that is wrong set its time from the network.
   *[other] Let { $names } set its time from the network.
  } Nothing is lost by a wrong clock, but times are shown wrong, and in buckets that keep the latest write it may win wrongly.`,
  sameMachine: '{ $names } count as one computer and share one copy',
  sameMachineHostSeen: '{ $name } is at { $hosts }.',
  sameMachineSeen: 'They have the same machine ID, so each record is stored on only one of them.',
  sameMachineTodo:
    'If they are separate computers, such as clones of one disk image, open Team on all but one and choose “Count as a separate computer”, or run “ringleaf machine own” there.',
  sameComputerTodo: 'If they run on the same computer, keep the ID. For a second copy, add another computer.',
  sameHostContainersTodo:
    'Containers on one host share its disk, so keep the ID. For a second copy, run a member on another host.',
  otherHostContainersTodo: 'If the containers run on different hosts, give each host its own RINGLEAF_MACHINE.',
  otherRelease: 'Not all devices run the same release',
  otherReleaseSeen: '{ $name } runs { $release }, this device { $own }.',
  otherReleaseTodo: 'They work together. Bring the older ones up to date when it suits.',
  updateNeeded: `{ $count ->
    [one] { $names } needs an update
   *[other] { $names } need an update
  }`,
  updateAwaitedSeen: 'Until then, a changed file is sent and stored whole, and the Trash cannot be emptied.',
  tooOldSeen: `{ $count ->
    [one] The team uses a newer format for large files, which that device cannot open or back up.
   *[other] The team uses a newer format for large files, which those devices cannot open or back up.
  }`,
  actsAwaited: 'Until then, an item that was moved or deleted offline can come back, or end up in another folder.',
  tooOldForActs: `{ $count ->
    [one] That device can revert a move or a deletion that was made offline.
   *[other] Those devices can revert a move or a deletion that was made offline.
  }`,
  basesAwaited:
    'Until then, importing an exported spreadsheet can revert newer edits, and saved formulas cannot use KEY().',
  tooOldForBases: `{ $count ->
    [one] That device can misread exported spreadsheets, and cannot calculate formulas with KEY().
   *[other] Those devices can misread exported spreadsheets, and cannot calculate formulas with KEY().
  }`,
  identityAwaited:
    'Until then, renaming a folder moves each item, and a new item under a deleted title continues the deleted one.',
  tooOldForIdentity: `{ $count ->
    [one] That device shows renamed folders under their old names, and can confuse items that have had the same title.
   *[other] Those devices show renamed folders under their old names, and can confuse items that have had the same title.
  }`,
  updateNeededTodo:
    'Install Ringleaf { $release } there, and let it connect once. Remove a device that is gone for good.',
  joinerTooOld: 'A device could not join',
  joinerTooOldSeen: 'Its Ringleaf is too old for this team.',
  joinerTooOldTodo: 'Install Ringleaf { $release } there and try again. The invite is not used up.',

  firstSync: 'The first sync is under way',
  leaving: 'This device is leaving: it hands over what it keeps',
  fetching: 'This device is fetching what it newly keeps',
  syncSeen: `{ $count ->
    [one] 1 partition
   *[other] { $digits } partitions
  } to fetch, { $keys ->
    [one] 1 key
   *[other] { $keyDigits } keys
  } moved since the start.`,
  syncTodo: 'It goes on by itself; keep this device and one other on.',
  syncIsolatedTodo: 'It goes on as soon as another device is reached.',

  noNetwork: 'This device is in no network',
  noNetworkSeen: 'No cable, no Wi-Fi: it has no address but its own.',
  noNetworkTodo: 'Connect it to the network that the others are in.',
  portTaken: 'Another program has taken the port of this device',
  portTakenSeen: 'Others knew it at port { $ports }. It listens on { $addresses } now.',
  portTakenTodo:
    'Others learn the new address from each other or by mDNS. If they do not, enter it there, or end the other program and start Ringleaf again.',
  notListening: 'This device listens nowhere',
  notListeningSeen: 'Others cannot connect to it; it can connect to them.',
  notListeningTodo: 'Start it with "--listen /ip4/0.0.0.0/tcp/0", or without "--listen".',
  loopbackOnly: 'Only this device itself can connect to it',
  loopbackOnlySeen: 'It listens on { $addresses }.',
  loopbackOnlyTodo:
    'Start it without "--listen", or with "--listen /ip4/0.0.0.0/tcp/0", so that the others can reach it.',
  looking: 'Looking for the others',
  lookingSeen: 'It started { $span } ago.',
  lookingTodo: 'Ask again in a moment.',
  nobodyReached: 'No other device of the team is reached',
  nobodyReachedTodo: 'See that another device is on, runs Ringleaf and is in the same network.',
  nobodyReachedDialTodo:
    'Or enter the address that it shows under Settings, Advanced, in the window or with "ringleaf dial ADDRESS".',
  refusedAsRemoved: `{ $count ->
    [one] { $names } refuses this device: it was removed
   *[other] { $names } refuse this device: it was removed
  }`,
  refusedAsRemovedSeen: 'A signed removal was shown.',
  refusedAsRemovedTodo: 'Ask a teammate for a new invitation.',
  refusedAsCopy: `{ $count ->
    [one] { $names } refuses this device: it seems to run twice
   *[other] { $names } refuse this device: it seems to run twice
  }`,
  refusedAsCopySeen: 'Another device with a copy of this data folder was seen.',
  refusedAsCopyTodo: 'Stop one of the two. To keep both, start one with "ringleaf start --new-identity --join INVITE".',

  dialRefused: `Nothing listens where { $names } { $count ->
    [one] was
   *[other] were
  } last`,
  dialRefusedTodo:
    'Start Ringleaf there. If it runs, its port has changed: enter the address that it shows under Settings, Advanced.',
  dialTimedOut: `No answer from where { $names } { $count ->
    [one] was
   *[other] were
  } last`,
  dialTimedOutTodo:
    'If the device is on, a firewall drops the connection: let Ringleaf through the firewall, here and there.',
  guestWifiTodo:
    'On a guest Wi-Fi, devices are often kept apart (client or AP isolation): use another network, or a cable.',
  dialUnreachable: 'No way leads to { $names }',
  dialUnreachableTodo:
    'Switch the device on, and bring both into the same network or join the two networks by a router.',
  dialUnreachableFirewallTodo: 'If it is on and in this network, let Ringleaf through its firewall.',
  dialNoSuchName: 'The address of { $names } is a name that nobody here knows',
  dialNoSuchNameTodo: 'Enter its number address instead.',
  dialOtherPeer: `Somebody else is where { $names } { $count ->
    [one] was
   *[other] were
  } last`,
  dialNotRingleaf: `Where { $names } { $count ->
    [one] was
   *[other] were
  } last, something else answers`,
  addressChangedTodo: 'Its address has changed: enter the one that it shows under Settings, Advanced.',
  dialTurnedAway: `{ $count ->
    [one] { $names } answers, and does not let this device in
   *[other] { $names } answer, and do not let this device in
  }`,
  dialTurnedAwayTodo: 'See there, under Team, whether this device is still a member. If not, ask for a new invitation.',
  dialSilent: `{ $count ->
    [one] { $names } is connected, and says nothing
   *[other] { $names } are connected, and say nothing
  }`,
  dialSilentTodo: 'Ringleaf may hang there: start it again.',
  dialNoAddress: 'No address of { $names } is known',
  dialNoAddressTodo: 'Enter the one that it shows under Settings, Advanced.',
  dialFailed: 'The connection to { $names } fails',
  dialFailedTodo: 'Enter the address that it shows under Settings, Advanced, and see what comes of it.',
  // A predicate. Its subject is a device's name or an address.
  outcome: `{ $outcome ->
    [reached] was reached
    [knocking] is connected and has not answered yet
    [turned-away] answers, and does not let this device in
    [silent] is connected, and says nothing
    [other-peer] is not there: another device answers at its address
    [not-ringleaf] is not there: something that is not Ringleaf answers at its address
    [self] is this very device
    [refused] is not listening: the connection was refused
    [unreachable] cannot be reached: no way leads to its address
    [no-such-name] cannot be found: its name is not known on this network
    [timed-out] did not answer in time
    [no-address] has no address that is known here
   *[failed] could not be connected to
  }`,
  dialSeen: '{ $subject }.',
  dialAtSeen: '{ $subject } ({ $addresses }).',
  nameAndOutcome: '{ $name } { $outcome }',
  absentSeen: '{ $name }: { $contact }.',
  absentDialSeen: '{ $name }: { $contact }; { $outcome }.',
  noContact: 'not heard of yet',
  noContactSinceStart: 'not heard since the start',
  lastContact: 'last heard { $span } ago',

  windowsFirewall: 'If others cannot connect, check the Windows firewall',
  windowsFirewallSeen: 'Windows blocks connections to Ringleaf until an administrator allows them.',
  windowsProfileTodo:
    'In the Windows settings, open Network & internet, then the properties of your office network. If it is set to Public, choose Private.',
  windowsRuleTodo:
    'Type "cmd" in the Start menu, choose "Run as administrator", and enter these two lines. They replace the rules for this program.',
  windowsManagedTodo:
    'If your company manages this computer, or it has another firewall, have the program allowed there.',
  macNetwork: 'If devices cannot connect, check the permissions of this Mac',
  macNetworkSeen: 'Since macOS 15, an app needs your permission to use the local network.',
  macRestartTodo: 'If it is already allowed, switch it off and on. Then quit Ringleaf and open it again.',
  macFirewallTodo:
    'If the firewall is on, open System Settings, Network, Firewall, Options. Switch off "Block all incoming connections", and allow Ringleaf.',

  mdnsOff: 'This device does not look for others by mDNS',
  mdnsOffSeen: 'It was started with "--no-mdns": it finds others by the addresses that it knows.',
  mdnsOffTodo: 'Start it without "--no-mdns", or enter an address.',
  mdnsDeaf: 'This device is deaf to mDNS',
  mdnsDeafSeen: 'Not even its own questions come back by { $addresses }.',
  mdnsDeafTodo:
    'Let UDP port 5353 through the firewall of this device, in both directions. Until then, enter an address.',
  mdnsSilent: 'Nobody is heard by mDNS',
  mdnsNeverSeen: 'None has been since it started { $span } ago.',
  mdnsLastSeen: 'The last one was heard { $span } ago.',
  mdnsSilentTodo:
    'Let UDP port 5353 through the firewall. Guest Wi-Fi, VPNs and many routers do not pass it on (AP isolation): then enter an address.',
  discoveredOnly: 'Others are heard, and cannot be connected to',
  discoveredOnlySeen: `{ $count ->
    [one] 1 device of the team was heard by mDNS.
   *[other] { $count } devices of the team were heard by mDNS.
  }`,
  discoveredOnlyTodo:
    'Discovery works, so something keeps connections out: let Ringleaf through the firewall, here and there.',
  vpn: 'A VPN may lead past the others',
  vpnSeen: 'A tunnel is up here: { $tunnels }.',
  vpnTodo: 'Switch the VPN off, or allow it to reach the local network; on both devices.',
  otherNetwork: `{ $count ->
    [one] { $names } was last in another network
   *[other] { $names } were last in another network
  }`,
  otherNetworkSeen: '{ $name } was last at { $addresses }, which is in no network of this device.',
  otherNetworkTodo: 'Bring both into the same network. A VPN on the other device can look like this too.',
  blocked: `{ $count ->
    [one] { $names } is on, and not reached from here
   *[other] { $names } are on, and not reached from here
  }`,
  blockedSeen: 'Others have heard of it just now.',
  blockedTodo:
    'Let Ringleaf through the firewall of both devices. What it writes arrives by way of the others meanwhile.',
  offline: `{ $count ->
    [one] { $names } is away
   *[other] { $names } are away
  }`,
  offlineTodo: 'Nothing, if switched off: what is written meanwhile is kept for it.',
  badAddress: `{ $count ->
    [one] An address that was entered leads nowhere
   *[other] { $count } addresses that were entered lead nowhere
  }`,
  badAddressSeen: 'What is at { $address } { $outcome }.',
  badAddressTodo:
    'Check it, or take it out: under Connection help, with "ringleaf dial ADDRESS --forget", or from "--peer".',
  otherTeam: `{ $count ->
    [one] 1 device of another team knocked
   *[other] { $count } devices of another team knocked
  }`,
  otherTeamSeen: 'The last one { $span } ago. It was told nothing.',
  otherTeamTodo: 'If it should be in this team, invite it; it has to leave its own first.',
});
