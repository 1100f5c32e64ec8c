import { translator } from '../i18n/translator.ts';

export const t = translator('findings', {
  // Each finding has a title, observations (`…Seen`) and advice (`…Todo`).
  allWell: 'No problems found',
  allWellSeen: `{ $reached } of { $count ->
    [one] 1 other device
   *[other] { $count } other devices
  } { $reached ->
    [one] is
   *[other] are
  } online.`,
  noTeam: 'This device isn’t in a team yet',
  noTeamTodo: 'Create a team, or join one with an invite from a teammate.',
  removed: 'This device is no longer in its team',
  removedSeen: 'This device was removed from the team.',
  removedBySeen: '{ $name } removed this device from the team.',
  removedTodo: 'Ask a teammate for a new invite. You can still read and export the data on this device.',
  alone: 'This is the only device in the team',
  aloneSeen: 'No other device has a copy of your data.',
  aloneTodo: 'Invite another device from Team, or run "ringleaf invite".',
  quarantined: 'Sync is paused on this device',
  quarantinedCopyTodo:
    'If two devices use copies of this data folder, stop one. To keep both, start one with "ringleaf start --new-identity --join INVITE".',
  quarantinedBackupTodo:
    'If the data folder was restored from a backup, make sure another device in the team is online.',

  diskFull: 'Can’t save changes because the disk is full',
  diskReadOnly: 'Can’t save changes to the disk',
  diskReadOnlyTodo:
    'Free up space on the disk with the data folder, or check it for errors. Saving resumes automatically.',
  diskSpaceSeen: '{ $megabytes } MB of disk space is available.',
  diskLow: 'The disk is almost full',
  diskLowSeen: 'This device has stopped storing files and large items for teammates.',
  diskLowTodo: 'Free up space on the disk with the data folder.',
  peerDiskLow: `{ $count ->
    [one] 1 other device is low on disk space
   *[other] { $count } other devices are low on disk space
  }`,
  peerDiskLowTodo: 'Free up space on the affected devices. Syncing resumes automatically.',
  damaged: `{ $count ->
    [one] 1 item on this disk is damaged
   *[other] { $digits } items on this disk are damaged
  }`,
  damagedSeen: 'Damaged data is never shown. No online device has an intact copy.',
  damagedTodo: 'Turn on the devices that have a copy. Ringleaf will restore the data automatically.',
  checkDiskTodo: 'If this happens again, check the disk for errors.',
  repaired: `{ $count ->
    [one] 1 damaged entry was found on this disk
   *[other] { $digits } damaged entries were found on this disk
  }`,
  repairedSeen: 'Damaged data is restored from other devices automatically.',

  clockSeen: `{ $direction ->
    [ahead] The clock on { $name } is { $span } ahead of this device.
   *[behind] The clock on { $name } is { $span } behind this device.
  }`,
  ownClock: `{ $direction ->
    [ahead] This device’s clock is { $span } ahead of the others
   *[behind] This device’s clock is { $span } behind the others
  }`,
  clocksDiffer: 'The clocks on this device and { $names } differ by { $span }',
  clocksWrong: `{ $count ->
    [one] The clock on { $names } is wrong
   *[other] The clocks on { $names } are wrong
  }`,
  clockTodo: `{ $whose ->
    [own] Set the time automatically in this device’s system settings.
    [unknown] Set the time automatically on the device with the wrong clock.
   *[other] Set the time automatically on { $names }.
  } A wrong clock shows incorrect times. In folders that keep only the latest change, an older change may replace a newer one. Other folders lose no data.`,
  sameMachine: '{ $names } count as one computer and share one copy',
  sameMachineHostSeen: '{ $name } is at { $hosts }.',
  sameMachineSeen: 'These devices have the same machine ID, so each item is stored on only one of them.',
  sameMachineTodo:
    'If they are separate computers, such as clones of one disk image, open Team on all but one and choose “Count as a separate computer”, or run “ringleaf machine own” on them.',
  sameComputerTodo: 'If they run on the same computer, keep the ID. For a second copy, add another computer.',
  sameHostContainersTodo:
    'Containers on one host share its disk, so keep the ID. For a second copy, run a member on another host.',
  otherHostContainersTodo: 'If the containers run on different hosts, give each host its own RINGLEAF_MACHINE.',
  otherRelease: 'Devices are running different versions of Ringleaf',
  otherReleaseSeen: '{ $name } is running { $release }. This device is running { $own }.',
  otherReleaseTodo: 'These versions work together. Update the older devices when you can.',
  updateNeeded: `{ $count ->
    [one] { $names } needs an update
   *[other] { $names } need an update
  }`,
  updateUnknownToSync: '{ $name } runs an older version of Ringleaf. Update it to sync.',
  updateNeededTodo: 'Install Ringleaf { $release } on each of these devices. Their changes will sync after the update.',
  joinerTooOld: 'A device couldn’t join',
  joinerTooOldSeen: 'Its version of Ringleaf is too old for this team.',
  joinerTooOldTodo: 'Install Ringleaf { $release } on that device and try again. You can use the same invite.',

  firstSync: 'First sync in progress',
  leaving: 'This device is transferring its data before leaving the team',
  fetching: 'This device is downloading its share of the data',
  syncSeen: `{ $count ->
    [one] 1 partition
   *[other] { $digits } partitions
  } left to download, { $keys ->
    [one] 1 key
   *[other] { $keyDigits } keys
  } transferred since startup.`,
  syncTodo: 'Keep this device and at least one other online until syncing finishes.',
  syncStartTodo: `Syncing is waiting for { $names }. Start Ringleaf on { $count ->
    [one] that device
   *[other] those devices
  }.`,
  syncIsolatedTodo: 'Syncing will resume when another device is online.',

  noNetwork: 'This device isn’t connected to a network',
  noNetworkSeen: 'No Wi-Fi or wired connection was found.',
  noNetworkTodo: 'Connect to the same network as your team’s other devices.',
  noRoute: 'This device isn’t connected to your team’s network',
  noRouteSeen: 'The system has no route to any of the other devices.',
  portTaken: 'Another app is using Ringleaf’s port',
  portTakenSeen: 'Ringleaf previously used port { $ports } and is now listening on { $addresses }.',
  portTakenTodo:
    'Other devices usually find the new address automatically. If they don’t, enter it on those devices, or quit the other app and restart Ringleaf.',
  notListening: 'This device isn’t accepting connections',
  notListeningSeen: 'This device can connect to others, but they can’t connect to it.',
  notListeningTodo: 'Start Ringleaf with "--listen /ip4/0.0.0.0/tcp/0", or without "--listen".',
  loopbackOnly: 'This device only accepts connections from itself',
  loopbackOnlySeen: 'Ringleaf is listening on { $addresses }.',
  loopbackOnlyTodo:
    'To let other devices connect, start Ringleaf without "--listen", or with "--listen /ip4/0.0.0.0/tcp/0".',
  looking: 'Looking for other devices',
  lookingSeen: 'Ringleaf started { $span } ago.',
  lookingTodo: 'Check again in a moment.',
  nobodyReached: 'Can’t reach any other device in the team',
  nobodyReachedTodo: 'Make sure another device is on, running Ringleaf and on the same network.',
  nobodyReachedDialTodo:
    'Or find that device’s address under Settings, Advanced, then enter it in Connection help or run "ringleaf dial ADDRESS".',
  refusedAsRemoved: `{ $count ->
    [one] { $names } reports that this device was removed
   *[other] { $names } report that this device was removed
  }`,
  refusedAsRemovedSeen: 'The connection was refused with signed proof of the removal.',
  refusedAsRemovedTodo: 'Ask a teammate for a new invite.',
  refusedAsCopy: `{ $count ->
    [one] { $names } blocked this device as a possible duplicate
   *[other] { $names } blocked this device as a possible duplicate
  }`,
  refusedAsCopySeen: 'Another device was found using a copy of this data folder.',
  refusedAsCopyTodo:
    'Stop one of the two devices. To keep both, start one with "ringleaf start --new-identity --join INVITE".',

  dialRefused: `{ $count ->
    [one] The connection to { $names } was refused
   *[other] Connections to { $names } were refused
  }`,
  dialRefusedTodo:
    'Start Ringleaf on the other device. If it’s already running, its port has changed. Enter the address shown under Settings, Advanced on that device.',
  dialTimedOut: `{ $count ->
    [one] The connection to { $names } timed out
   *[other] Connections to { $names } timed out
  }`,
  dialTimedOutTodo:
    'If the device is on, a firewall may be blocking the connection. Allow Ringleaf through the firewall on both devices.',
  guestWifiTodo:
    'Guest Wi-Fi often blocks connections between devices (client or AP isolation). Use another network or a cable.',
  dialUnreachable: 'Can’t reach { $names }',
  dialUnreachableTodo:
    'Turn on the device and connect both devices to the same network, or link their networks with a router.',
  dialUnreachableFirewallTodo: 'If the device is on and on this network, allow Ringleaf through its firewall.',
  dialNoSuchName: 'Couldn’t resolve the hostname of { $names }',
  dialNoSuchNameTodo: 'Enter the IP address instead.',
  dialOtherPeer: `{ $count ->
    [one] A different device is using the last known address of { $names }
   *[other] Different devices are using the last known addresses of { $names }
  }`,
  dialNotRingleaf: `{ $count ->
    [one] Another app is using the last known address of { $names }
   *[other] Other apps are using the last known addresses of { $names }
  }`,
  addressChangedTodo:
    'The device’s address has changed. Enter the address shown under Settings, Advanced on that device.',
  dialTurnedAway: `{ $count ->
    [one] { $names } is online but denied access to this device
   *[other] { $names } are online but denied access to this device
  }`,
  dialTurnedAwayTodo:
    'Open Team on the other device and check that this device is still listed. If it isn’t, ask for a new invite.',
  dialSilent: `{ $count ->
    [one] { $names } is connected but not responding
   *[other] { $names } are connected but not responding
  }`,
  dialSilentTodo: 'Restart Ringleaf on that device.',
  dialNoAddress: 'No known address for { $names }',
  dialNoAddressTodo: 'Enter the address shown under Settings, Advanced on that device.',
  dialFailed: 'Couldn’t connect to { $names }',
  dialFailedTodo: 'Try connecting with the address shown under Settings, Advanced on that device.',
  // A predicate. Its subject is a device's name or an address.
  outcome: `{ $outcome ->
    [reached] is reachable
    [knocking] is connected but hasn’t responded yet
    [turned-away] denied access to this device
    [silent] is connected but not responding
    [other-peer] wasn’t found (a different device responded)
    [not-ringleaf] wasn’t found (an app other than Ringleaf responded)
    [self] is this device
    [refused] refused the connection
    [unreachable] is unreachable from this network
    [no-such-name] wasn’t found (unknown hostname)
    [timed-out] didn’t respond in time
    [no-address] has no known address
   *[failed] couldn’t be reached
  }`,
  dialSeen: '{ $subject }.',
  dialAtSeen: '{ $subject } ({ $addresses }).',
  nameAndOutcome: '{ $name } { $outcome }',
  absentSeen: '{ $name }: { $contact }.',
  absentDialSeen: '{ $name }: { $contact }; { $outcome }.',
  noContact: 'not seen yet',
  noContactSinceStart: 'not seen since Ringleaf started',
  lastContact: 'last seen { $span } ago',

  windowsFirewall: 'If other devices can’t connect, check Windows Firewall',
  windowsFirewallSeen: 'Windows blocks connections to Ringleaf until an administrator allows them.',
  windowsProfileTodo:
    'In Windows Settings, open Network & internet, then your office network’s properties. If it’s set to Public, choose Private.',
  windowsRuleTodo:
    'Type "cmd" in the Start menu, choose "Run as administrator", and enter these two commands. They replace the firewall rules for Ringleaf.',
  windowsManagedTodo:
    'If your company manages this computer or it uses another firewall, ask your IT team to allow Ringleaf.',
  macNetwork: 'If devices can’t connect, check this Mac’s permissions',
  macNetworkSeen: 'In macOS 15 and later, apps need your permission to use the local network.',
  macRestartTodo:
    'If Ringleaf is already allowed, turn the permission off and on again. Then quit and reopen Ringleaf.',
  macFirewallTodo:
    'If the firewall is on, open System Settings, Network, Firewall, Options. Turn off "Block all incoming connections", and allow Ringleaf.',

  mdnsOff: 'Device discovery (mDNS) is off',
  mdnsOffSeen: 'Ringleaf was started with "--no-mdns", so it only finds devices at known addresses.',
  mdnsOffTodo: 'Start Ringleaf without "--no-mdns", or enter an address.',
  mdnsDeaf: 'Device discovery (mDNS) is blocked on this device',
  mdnsDeafSeen: 'This device isn’t receiving its own mDNS queries on { $addresses }.',
  mdnsDeafTodo:
    'Allow incoming and outgoing traffic on UDP port 5353 in this device’s firewall. Until then, connect by address.',
  mdnsSilent: 'No devices discovered on this network (mDNS)',
  mdnsNeverSeen: 'No device has been discovered since Ringleaf started { $span } ago.',
  mdnsLastSeen: 'A device was last discovered { $span } ago.',
  mdnsSilentTodo:
    'Allow UDP port 5353 through the firewall. If guest Wi-Fi, a VPN or your router blocks discovery (AP isolation), connect by address.',
  discoveredOnly: 'Found other devices but can’t connect to them',
  discoveredOnlySeen: `{ $count ->
    [one] 1 device in the team was discovered with mDNS.
   *[other] { $count } devices in the team were discovered with mDNS.
  }`,
  discoveredOnlyTodo: 'Something is blocking the connection. Allow Ringleaf through the firewall on both devices.',
  vpn: 'A VPN may be blocking other devices',
  vpnSeen: 'Active VPN connection on this device: { $tunnels }.',
  vpnCapturedSeen: '{ $name } was last seen on this network, but connections to it are routed through { $adapter }.',
  vpnTodo: 'On both devices, turn off the VPN or allow local network access in its settings.',
  otherNetwork: `{ $count ->
    [one] { $names } was last seen on another network
   *[other] { $names } were last seen on another network
  }`,
  otherNetworkSeen: '{ $name } was last seen at { $addresses }, outside this device’s networks.',
  otherNetworkTodo: 'Connect both devices to the same network. A VPN on the other device can also cause this.',
  blocked: `{ $count ->
    [one] { $names } is online, but this device can’t reach it
   *[other] { $names } are online, but this device can’t reach them
  }`,
  blockedSeen: 'Other devices in the team had contact moments ago.',
  blockedTodo: 'Allow Ringleaf through the firewall on both devices. Until then, changes sync through other devices.',
  offline: `{ $count ->
    [one] { $names } is offline
   *[other] { $names } are offline
  }`,
  offlineTodo: 'If the device is turned off, no action is needed. Changes will sync when it’s back online.',
  offlineNeededTodo: 'Check that Ringleaf is running on each offline device.',
  badAddress: `{ $count ->
    [one] Can’t connect to a saved address
   *[other] Can’t connect to { $count } saved addresses
  }`,
  badAddressSeen: '{ $address } { $outcome }.',
  badAddressTodo:
    'Check the address, or remove it in Connection help, with "ringleaf dial ADDRESS --forget" or from "--peer".',
  otherTeam: `{ $count ->
    [one] 1 device from another team tried to connect
   *[other] { $count } devices from another team tried to connect
  }`,
  otherTeamSeen: 'The last attempt was { $span } ago. No data was shared.',
  otherTeamTodo: 'To add the device to this team, invite it. It must leave its current team first.',
});
