import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('team', {
  team: 'Team',
  theTeam: 'the team',
  back: 'Back',
  no: 'No',
  stop: 'Cancel',
  close: 'Close',
  done: 'Done',
  ring: 'Ring',
  connectionHelp: 'Connection help',
  yourTeammate: 'Your teammate',

  welcome: 'Welcome to Ringleaf',
  tagline: 'Your team’s notes, tables and files, on your own devices. No server, no account, no lost edits.',
  howToBegin: 'Get started',
  createMode: 'Create a team',
  createModeText: 'Start a new team and invite others.',
  joinMode: 'Join a team',
  joinModeText: 'Use an invite link or QR code.',
  joinNamedTeam: 'Join { $team }',
  deviceName: 'Device name: <strong>{ $name }</strong>',
  teamName: 'Team name',
  teamNameExample: 'Orchard',
  personName: 'Your name',
  personNameExample: 'Anna Berg',
  personNameHint: 'Optional. Shown next to your changes.',
  inviteField: 'Invite link or code',
  inviteFieldHint: 'Ask a teammate to open Team and choose Invite.',
  inviteTooLong: 'This text is too long to be a Ringleaf invite.',
  fromPicture: 'Choose QR code image…',
  orPaste: 'or paste an image',
  submitCreate: 'Create team',
  submitJoin: 'Join team',
  creating: 'Creating team…',
  reachingInviter: 'Connecting to the inviting device…',
  inviteContent: 'Invite details',
  inviteInto: 'You’re invited to <team>{ $team }</team>. Verification words:',
  compareWithInviter: 'Join only if these words match the ones on the inviting device.',
  inviteExpired: 'This invite expired <time/>. Ask for a new one, or check this device’s clock.',
  inviteExpires: 'This invite expires <time/>.',
  linkTitle: 'Join a team with this link?',
  linkText:
    'This link adds your device to a team. Join only if you got it from a teammate. Everyone in the team can see what you add, and may be able to edit it.',
  linkToOwnTeamTitle: 'You’re already in this team',
  linkToOwnTeam: 'This invite is for “{ $team }”. Open it on the device you want to add.',
  linkToOtherTeamTitle: 'Join another team?',
  joinFurther: 'Join team',
  openOtherTeam: 'Open team',
  linkToOtherTeam:
    'This device will also stay in “{ $team }”. Teams can’t see each other’s data. Join only if you know who sent this link.',
  notNow: 'Not now',
  rejoinText:
    'This device will join as a new device. Its current data will be archived in its data folder and no longer appear in Ringleaf.',

  teamsNearby: 'Nearby teams',
  noTeamsNearby:
    'No teams found yet. Ask a teammate to choose <strong>Invite</strong>, then <strong>Add a nearby device</strong>.',
  letsYouIn: '<name>{ $person }</name> can approve your request',
  duplicateTeam: 'Two teams have this name. Check that the words match.',
  askToJoin: 'Ask to join',
  askingToJoin: 'Join request',
  askingHost: 'Sending your request to <name>{ $person }</name>…',
  compareWithHost: 'Does <name>{ $person }</name> see the same six words?',
  compareHint:
    'Read the words to each other. If they don’t match, or the other screen shows none, choose “No”. You may be connected to someone else.',
  waitingForHost: 'Waiting for <name>{ $person }</name> to approve…',
  admitted: '<name>{ $person }</name> approved your request. Joining…',
  askAgain: 'Try again',
  sameWordsJoin: 'Yes, join',

  addNearby: 'Add a nearby device',
  nearbyHint: 'Computers on the same network can join without a link.',
  pairingOpen: 'Waiting for a nearby device',
  pairingOpenText: `Open Ringleaf on the other computer and choose “{ $team }” under “Nearby teams”. { $minutes ->
    [one] Visible for 1 more minute.
   *[other] Visible for { $minutes } more minutes.
  }`,
  wantsToJoin: '<name>{ $who }</name>{ $where } wants to join',
  compareWithGuest: 'Does the other device show the same six words?',
  refuseGuestHint: 'If the words don’t match or you don’t know who’s asking, choose “No”.',
  sameWordsAdmit: 'Yes, add device',
  guestAdmitted: 'Approved { $name }',

  joined: 'Joined { $team }',
  joinedRenamed: 'Joined { $team } (formerly { $name })',
  syncPercent: '{ $percent }% downloaded',
  firstSync: 'First sync',
  syncIntro: 'Syncing your team’s data to this device.',
  syncIsolated: 'Syncing will start when this device connects to another device in the team.',
  syncReceived: `{ $count ->
    [0] Nothing synced yet.
    [one] 1 item synced.
   *[other] { $count } items synced.
  }`,
  syncSources: `{ $sources ->
    [0] Looking for other devices
   *[other] { $received ->
      [0] Downloading
     *[other] Downloading the rest
    } from { $sources ->
      [one] 1 device
     *[other] { $sources } devices
    }
  }.`,
  syncSourcesWithEstimate: `{ $sources ->
    [0] Looking for other devices
   *[other] { $received ->
      [0] Downloading
     *[other] Downloading the rest
    } from { $sources ->
      [one] 1 device
     *[other] { $sources } devices
    }
  }. About { $minutes ->
    [0] a minute
    [one] a minute
   *[other] { $minutes } minutes
  } left.`,
  syncConnected: `Connected to { $count ->
    [one] 1 device
   *[other] { $count } devices
  }.`,
  syncUsable: 'You can keep working.',
  syncAwaits: `{ $count ->
    [one] Syncing will finish when { $names } is back online.
   *[other] Syncing will finish as { $names } come back online.
  }`,
  syncRemoveIfLost: `{ $count ->
    [one] If that device is lost or broken, remove it in Team to finish now.
   *[other] If a device is lost or broken, remove it in Team to stop waiting for it.
  }`,
  syncAskAdminIfLost: `{ $count ->
    [one] If that device is lost or broken, an admin can remove it to finish now.
   *[other] If a device is lost or broken, an admin can remove it to stop waiting for it.
  }`,
  skipSync: 'Continue in background',

  devicesOnline: `{ $alive } of { $count ->
    [one] 1 device
   *[other] { $count } devices
  } online`,
  membersLoading: 'Loading team…',
  membersUnknown: 'Couldn’t load the team',
  members: 'People and devices',
  filesKept: '{ $name } stores all files. While it’s online, you can open them even if other devices are offline.',
  filesBeingKept: '{ $name } is still downloading the team’s files. Keep the other devices online until it finishes.',
  filesKeeperFull:
    '{ $name } is low on disk space, so some files may be unavailable when other devices are offline. Free up space on that device.',
  filesEverywhere: 'Every device stores all files, so you can open them even when other devices are offline.',
  filesNotKept:
    'Some files may be unavailable when other devices are offline. To prevent this, turn on “Keep everything on this device” on a computer that stays on.',
  filesKeepHere: 'Open setting',
  detailsOf: 'Details for { $name }',
  deviceWords: 'Verification words',
  alone: 'No other devices yet',
  aloneText: 'Invite a teammate or add another computer, so your data is safe if you lose this one.',
  founder: 'Founder',
  relay: 'Relay',
  symptom: `{ $symptom ->
    [disk-hung] Disk not responding
    [disk-slow] Slow disk
    [link-slow] Slow connection
   *[silent] App not responding
  }`,
  connectedDirectly: 'Connected directly',
  connectedThrough: 'Connected through { $name }',
  thisDevice: 'This device',
  addName: 'Add your name',
  memberStatus: `{ $status ->
    [joining] Joining
    [leaving] Leaving
    [left] Left
    [removed] Removed
   *[up] Member
  }`,
  liveness: `{ $liveness ->
    [alive] Online
    [suspect] Not responding
   *[down] Offline
  }`,
  indirect: 'Online, not connected',
  connecting: 'Connecting',
  neverSeen: 'Not connected yet',
  lastSeen: 'Last seen { $when }',
  hintsQueued: 'Sync pending',
  needsUpdate: 'Update needed',
  updateUnknownToSync: '{ $name } runs an older version of Ringleaf. Update it to sync.',
  joinerTooOld:
    'A device couldn’t join because its version of Ringleaf is too old. Update it to Ringleaf { $release } and try again.',
  inviteNeedsRelease: 'Use Ringleaf { $release } on the other device. Versions before 0.11 can’t sync with this team.',
  invitationTooOld: 'A device with an outdated version of Ringleaf couldn’t join <time/>',
  formerMembers: 'Former devices',
  formerLeft: 'left',
  formerRemoved: 'removed',
  formerRemovedBy: 'removed by { $name } <time/>',
  rejoin: 'Rejoin team…',

  renameAction: 'Rename team…',
  renameTitle: 'Rename team',
  rename: 'Rename',
  renameHint:
    'The name changes for the whole team. Invites, backups and older versions of Ringleaf keep the original name, “{ $name }”.',

  teamActions: 'Team actions',
  leaveAction: 'Leave team…',
  leaveTitle: 'Leave { $team }?',
  leaveText:
    'This device will stay in the team until its data has synced to the other devices. Its copy will then be archived in its data folder and no longer appear in Ringleaf.',
  leaveKept:
    'Some changes on this device haven’t synced. To share them with the team, save them to a file before you leave.',
  leaveAloneText:
    'This is the only device in the team. The data will stay on this device, and you can import it into the next team you create or join.',
  leave: 'Leave',
  leftTeam: 'You left the team. This device’s data is archived in its data folder.',
  leftTeamInto: 'You left the team. This device’s data is archived in { $path }.',
  leaving: 'Leaving the team. Your data will sync to the other devices when they’re online and have enough space.',
  leavingTo: 'Leaving the team. Your data will sync to { $names } when they’re online and have enough space.',
  removeButton: 'Remove…',
  removeMember: 'Remove { $name }…',
  removeTitle: 'Remove { $name }?',
  removeText:
    'This device will lose access to the team, and the other devices will take over its copies. Unsynced changes will stay on the removed device. This can’t be undone. To rejoin as a new device, it will need a new invite.',
  remove: 'Remove',
  removePersonText:
    'These devices, and any phones connected through them, will lose access to the team. Unsynced changes will stay on the removed devices. This can’t be undone.',
  personRemoved: '{ $name } was removed from the team',
  personRemovalPending: '{ $name } will be removed once each phone’s computer has synced',
  memberRemoved: '{ $name } was removed from the team',

  invite: 'Invite',
  inviteTitle: 'Invite to { $team }',
  inviteText: 'Send each link privately to one teammate. Anyone with the link can use it to join.',
  inviteRevokedByChange: 'Changing permissions revokes it.',
  joinsWith: `{ $access ->
    [reader] You’ll be able to view everything, but not edit.
    [editor] You’ll be able to view and edit.
   *[admin] You’ll join as an admin.
  }`,
  invitationGrants: `{ $access ->
    [reader] Joins as a reader
    [editor] Joins as an editor
   *[admin] Joins as an admin
  }`,
  inviteLink: 'Invite link',
  inviteQrCode: 'QR code for the invite link',
  inviteByPicture: 'Or share this QR code. A photo or screenshot works too.',
  ownWords: 'People you invite should see these words',
  inviteExpiry: 'This link expires <time/>.',
  stayOnline: 'Keep this device online until your teammate has joined.',
  originalName: 'Until it joins, the other device shows your team’s original name, “{ $name }”.',
  noLink: 'No link yet',
  guestJoined: '{ $name } joined',
  createLink: 'Create link',
  unusedLinks: 'Unused links',
  inviteAnother: 'Invite someone else',
  copy: 'Copy',
  copied: 'Copied',
  noClipboard: 'Couldn’t copy the link. Select it and copy it manually.',
  invitations: 'Invites',
  invitationsText: 'Invites created on this device are listed until they expire. Other devices list their own.',
  invitationsLoading: 'Loading…',
  noInvitations: 'No invites',
  noInvitationsText: 'Invites you create on this device will appear here.',
  invitationOpen: 'Anyone with this invite can join. Expires <time/>.',
  invitationMade: 'Created <time/>',
  usedBy: 'Used by <strong>{ $name }</strong>',
  usedByAt: 'Used by <strong>{ $name }</strong> <time/>',
  unknownDevice: 'an unknown device',
  withdraw: 'Revoke',
  withdrawn: 'Invite revoked',

  nobody: 'Other devices',
  formerly: 'Formerly { $names }',
  through: 'Connects through { $device }',
  removeAll: 'Remove all…',
  removeAllOf: 'Remove all of { $name }’s devices…',
  allAccess: 'All: { $access }',
  mixedAccess: 'Mixed permissions',
  changeAll: 'Change all',
  checkDevices: 'Anyone can use any name on their device. Make sure you recognise each device.',
  phoneOnReader: 'This phone is read-only while { $device } is a reader.',
  phoneChangesLater: 'The change applies when { $device } is back online.',
  phonePending: `{ $change ->
    [removed] Removal pending
    [reader] Read-only access pending
   *[editor] Edit access pending
  }`,
  personActions: 'Actions for { $name }',
  mergeAction: 'Merge names…',
  mergeTitle: 'Merge names',
  mergeText: 'The other name’s assignments, reminders and mentions will move to { $name }.',
  otherName: 'Name to merge',
  otherNameHint:
    'Enter a former name or a different spelling from your tables. If a computer still uses it, change it in that computer’s settings.',
  merge: 'Merge',
  merged: 'Merged { $from } into { $to }',
  separate: 'Separate',
  separateName: 'Separate { $name }',
  changePhonePerson: 'Change who uses { $name }…',
  samePerson: 'Same person as { $name }',
  alreadyKnown: 'Are you already in this team on another device?',
  chooseName: 'Choose your name…',
  keepName: 'No, I’m new',
  namesake: '{ $name } is already in this team on { $devices }. Is that you?',
  thatIsMe: 'That’s me',
  notMe: 'I’m someone else…',
  notNamesake: 'Not { $name }?',
  whoHint: 'Your reminders and mentions are shared across your devices.',
  whoTitle: 'Who uses this computer?',
  yourName: 'Your name',
  knownPeople: 'Already in the team? Select your name',
  nameTaken: '{ $name } is already in the team. Add an initial or a nickname so you don’t get each other’s reminders.',
  save: 'Save',

  phones: 'Phones',
  noPhonesText: 'Use checklists and add photos from the browser of a phone on this network.',
  phonesText: 'Phones connect through this device while it’s online.',
  usePhone: 'Connect a phone…',
  phoneOnline: 'Online',
  phoneNotScanned: 'QR code not scanned yet',
  phoneNeedsCode: 'Needs a new QR code',
  phoneLastSeen: 'Last seen <time/>',
  revokePhoneButton: 'Revoke access',
  revokePhone: 'Revoke access for { $name }',
  phoneTitle: 'Connect a phone',
  phoneText:
    'Open your notes and checklists in your phone’s browser. The phone can view, edit, resolve conflicts and add photos under this device’s name. It can’t manage the team or change settings.',
  phoneTextReadOnly: 'View your notes and checklists in your phone’s browser. The phone can’t make changes.',
  phoneReadOnly: 'Read-only',
  phoneReadOnlyOf: 'Read-only access for { $name }',
  phonesOfReader: 'Phones on this network get read-only access in their browser while this device is online.',
  phoneWarning:
    '<strong>Only use a network you trust.</strong> Your data is encrypted on the way, but without HTTPS, an attacker on the same Wi-Fi could tamper with the page and gain the phone’s access.',
  phonePerson: 'Used by',
  phonePersonHint: 'The phone shows this person’s reminders and posts comments in their name.',
  phoneName: 'Phone name',
  phone: 'Phone',
  personsPhone: '{ $person }’s phone',
  phoneHost: 'This computer’s network address',
  likelyHost: '{ $host } (suggested)',
  showCode: 'Show QR code',
  scanCode: 'Scan this code with your phone’s camera and open the link. The phone must be on the same network.',
  phoneQrCode: 'QR code to connect a phone',
  phoneAddress: 'Link for the phone',
  phoneCodeExpiry: 'This code works for one phone and expires <time/>.',
  phoneIdleHint: 'After a week without use, an iPhone needs a new QR code and loses any unsaved changes.',
  phoneAdded: '<strong>{ $name }</strong> is connected. You can revoke its access in Team.',
});
