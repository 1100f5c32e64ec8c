import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('team', {
  team: 'Team',
  theTeam: 'the team',
  back: 'Back',
  no: 'No',
  stop: 'Stop',
  close: 'Close',
  done: 'Done',
  showRing: 'Ring: where copies are',
  connectionHelp: 'Connection help',
  yourTeammate: 'Your teammate',

  welcome: 'Welcome to Ringleaf',
  tagline: "Your team's records, on your team's own devices. No server, no account, no lost edit.",
  howToBegin: 'How do you want to begin?',
  createMode: 'Start a team',
  createModeText: 'You are the first; invite the others next.',
  joinMode: 'Join a team',
  joinModeText: 'With a link or picture from a teammate.',
  joinNamedTeam: 'Join { $team }',
  deviceName: 'This device is called <strong>{ $name }</strong>.',
  teamName: 'Name of the team',
  teamNameExample: 'Orchard',
  personName: 'Your name',
  personNameExample: 'Anna Berg',
  personNameHint: 'Optional. Your team sees it beside what you write.',
  inviteField: 'Invitation link or code',
  inviteFieldHint: 'A teammate makes one under Team, Invite.',
  inviteTooLong: 'This is not a Ringleaf invite: it is too long.',
  fromPicture: 'From a picture of the QR code…',
  orPaste: 'or paste one',
  submitCreate: 'Start the team',
  submitJoin: 'Join the team',
  creating: 'Making the team…',
  reachingInviter: 'Reaching the inviting device…',
  inviteContent: 'What the invitation says',
  inviteInto: 'Into the team <team>{ $team }</team>, by the device with these words:',
  compareWithInviter: 'Compare with the words on the inviting device. If one differs, do not join.',
  inviteExpired: 'It stopped working <time/>, by this device’s clock. Ask for a new one.',
  inviteExpires: 'It stops working <time/>.',
  linkTitle: 'Join a team with this link?',
  linkText:
    'A link asks this device to become a member of a team. Join only if a teammate gave it to you: all members can read and change what is written in a team.',
  linkToOwnTeamTitle: 'This device is in that team already',
  linkToOwnTeam: 'The link leads into “{ $team }”. Open it on a device that is to join.',
  linkToOtherTeamTitle: 'Join a further team?',
  joinFurther: 'Join as a further team',
  openOtherTeam: 'Open that team',
  linkToOtherTeam:
    'This device stays in “{ $team }”. The teams see nothing of each other. Join only if you know who sent this link.',
  notNow: 'Not now',
  rejoinText:
    'This device becomes a new member. What it keeps now is set aside in its data folder, and no longer shown here.',

  teamsNearby: 'Teams near you',
  noTeamsNearby:
    'None yet. Ask a teammate to choose <strong>Invite</strong>, then <strong>Add a nearby device</strong>.',
  letsYouIn: '<name>{ $person }</name> lets you in',
  duplicateTeam: 'Two devices say this. Compare the words well.',
  askToJoin: 'Ask to join',
  askingToJoin: 'Asking to join',
  askingHost: 'Asking <name>{ $person }</name>…',
  compareWithHost: 'Does the screen of <name>{ $person }</name> show the same six words?',
  compareHint:
    'Read them to each other. If one differs, or that screen shows none, choose “No”: somebody else has answered.',
  waitingForHost: 'Waiting until <name>{ $person }</name> has let you in…',
  admitted: '<name>{ $person }</name> has let you in. Joining…',
  askAgain: 'Ask again',
  sameWordsJoin: 'Same words: join',

  addNearby: 'Add a nearby device',
  nearbyHint: 'A computer on the same network needs no link.',
  pairingOpen: 'Waiting for a computer nearby',
  pairingOpenText: `It finds “{ $team }” under “Teams near you” when Ringleaf starts there. { $minutes ->
    [one] Open for 1 more minute.
   *[other] Open for { $minutes } more minutes.
  }`,
  wantsToJoin: '<name>{ $who }</name>{ $where } wants to join',
  compareWithGuest: 'Look at that screen. Does it show the same six words?',
  refuseGuestHint: 'If one word differs, or nobody you know is asking, choose “No”.',
  sameWordsAdmit: 'Same words: let in',
  guestAdmitted: '{ $name } is let in.',

  joined: 'Joined { $team }',
  firstSync: 'First sync',
  syncIntro: 'This device is fetching what your team has written.',
  syncIsolated: 'No other device is reached yet, so nothing can be fetched.',
  syncReceived: `{ $count ->
    [0] Nothing is here yet.
    [one] One note is here.
   *[other] { $count } notes and records are here.
  }`,
  syncSources: `{ $sources ->
    [0] Looking for the others
   *[other] { $received ->
      [0] It
     *[other] The rest
    } comes from { $sources ->
      [one] one device
     *[other] { $sources } devices
    }
  }.`,
  syncSourcesWithEstimate: `{ $sources ->
    [0] Looking for the others
   *[other] { $received ->
      [0] It
     *[other] The rest
    } comes from { $sources ->
      [one] one device
     *[other] { $sources } devices
    }
  }, in about { $minutes ->
    [0] a minute
    [one] a minute
   *[other] { $minutes } minutes
  }.`,
  skipSync: 'Open Ringleaf meanwhile',

  devicesOnline: `{ $alive } of { $count ->
    [one] 1 device
   *[other] { $count } devices
  } here now`,
  membersLoading: 'Reading who is in the team…',
  membersUnknown: 'Who is in the team is not known',
  members: 'People and devices',
  filesKept: '{ $name } keeps everything: while it is on, all files open even when the laptops are closed.',
  filesNeedUpdate: 'This does not apply on devices that need an update.',
  filesBeingKept:
    '{ $name } is still fetching the team’s files. The other devices need to be on until it has them all.',
  filesKeeperFull:
    'Some files may not open when the laptops are closed, because the disk of { $name } is too full. Free up space there.',
  filesEverywhere: 'Every device stores all files, so they open even when the other laptops are closed.',
  filesNotKept:
    'Some files may not open when the laptops are closed, because no running device keeps everything. On a computer that stays on, switch on “Keep everything on this device”.',
  filesKeepHere: 'Open this setting',
  detailsOf: 'Details of { $name }',
  deviceWords: 'Verification words of the device',
  alone: 'You are alone so far',
  aloneText:
    'With a second device, everything has a copy that survives this one. Invite a teammate, or your own other computer.',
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
    [alive] Here
    [suspect] Not answering
   *[down] Away
  }`,
  connecting: 'Connecting',
  neverSeen: 'Not seen yet',
  lastSeen: 'Last seen { $when }',
  hintsQueued: `{ $count ->
    [one] 1 change to sync
   *[other] { $count } changes to sync
  }`,
  needsUpdate: 'Needs an update',
  updateAwaited: `{ $count ->
    [one] One device needs Ringleaf { $release }, and has to be online once with it. Until then, a changed file is sent and stored whole, and the Trash cannot be emptied.
   *[other] { $count } devices need Ringleaf { $release }, and have to be online once with it. Until then, a changed file is sent and stored whole, and the Trash cannot be emptied.
  }`,
  devicesTooOld: `{ $count ->
    [one] One device needs Ringleaf { $release }. Until it is updated, it cannot open or back up the team’s newer large files.
   *[other] { $count } devices need Ringleaf { $release }. Until they are updated, they cannot open or back up the team’s newer large files.
  }`,
  actsAwaited: `{ $count ->
    [one] One device needs Ringleaf { $release }, and has to be online once with it. Until then, an item that was moved or deleted offline can come back, or end up in another folder.
   *[other] { $count } devices need Ringleaf { $release }, and have to be online once with it. Until then, an item that was moved or deleted offline can come back, or end up in another folder.
  }`,
  basesAwaited: `{ $count ->
    [one] One device needs Ringleaf { $release }, and has to be online once with it. Until then, importing an exported spreadsheet can revert newer edits, and saved formulas cannot use KEY().
   *[other] { $count } devices need Ringleaf { $release }, and have to be online once with it. Until then, importing an exported spreadsheet can revert newer edits, and saved formulas cannot use KEY().
  }`,
  tooOldForBases: `{ $count ->
    [one] One device needs Ringleaf { $release }. It can misread exported spreadsheets, and cannot calculate formulas with KEY().
   *[other] { $count } devices need Ringleaf { $release }. They can misread exported spreadsheets, and cannot calculate formulas with KEY().
  }`,
  identityAwaited: `{ $count ->
    [one] One device needs Ringleaf { $release }, and has to be online once with it. Until then, renaming a folder moves each item, and a new item under a deleted title continues the deleted one.
   *[other] { $count } devices need Ringleaf { $release }, and have to be online once with it. Until then, renaming a folder moves each item, and a new item under a deleted title continues the deleted one.
  }`,
  tooOldForIdentity: `{ $count ->
    [one] One device needs Ringleaf { $release }. It shows renamed folders under their old names, and can confuse items that have had the same title.
   *[other] { $count } devices need Ringleaf { $release }. They show renamed folders under their old names, and can confuse items that have had the same title.
  }`,
  joinerTooOld:
    'A device could not join, because its Ringleaf is too old for this team. Install Ringleaf { $release } there and try again.',
  inviteNeedsRelease:
    'The other device should run Ringleaf { $release }. Versions that are too old cannot join this team.',
  invitationTooOld: 'Refused a device <time/>: its Ringleaf is too old',
  formerMembers: 'No longer in the team',
  formerLeft: 'left',
  formerRemoved: 'removed',
  formerRemovedBy: 'removed by { $name }, <time/>',
  rejoin: 'Join again…',

  leaveButton: 'Leave team…',
  leaveAction: 'Leave the team…',
  leaveTitle: 'Leave { $team }?',
  leaveText:
    'This device first hands over what it keeps, and serves until that is done. Then its records are set aside in its data folder, and no longer shown here.',
  leaveKept:
    'Some changes on this device did not reach the team. To pass them on, save them as a file before you leave.',
  leaveAloneText:
    'Nobody else is in the team. Its records are kept on this device, and can be brought into the next team that you start or join.',
  leave: 'Leave',
  leftTeam: 'You left the team. What this device kept is in its data folder.',
  leftTeamInto: 'You left the team. What this device kept is in { $path }.',
  leaving: 'Leaving: handing over to the others, as soon as they are here and have room.',
  leavingTo: 'Leaving: handing over to { $names }, as soon as they are here and have room.',
  removeButton: 'Remove…',
  removeMember: 'Remove { $name }…',
  removeTitle: 'Remove { $name }?',
  removeText:
    'For a device that will not come back. Every other device refuses it from now on, and keeps its share of the copies. It cannot be undone: to come back it needs a new invitation, and is then a new member. What was written on it alone stays there until then.',
  remove: 'Remove',
  removePersonText:
    'The team refuses these devices from now on, and the phones that connect through them. This cannot be undone. Changes that never left them stay there.',
  personRemoved: '{ $name } was removed from the team',
  personRemovalPending: '{ $name } is removed once each phone’s computer has heard of it',
  memberRemoved: '{ $name } is no longer in the team',

  invite: 'Invite',
  inviteTitle: 'Invite to { $team }',
  inviteText: 'Send this link to one teammate, in a message that only they can read. Whoever has it can join.',
  inviteReplaced: 'Changing what the device may do replaces the link.',
  joinsWith: `{ $access ->
    [reader] You will be able to read everything, but not change it.
    [editor] You will be able to read and write.
   *[admin] You will be an administrator.
  }`,
  invitationGrants: `{ $access ->
    [reader] For a reader
    [editor] For an editor
   *[admin] For an administrator
  }`,
  inviteLink: 'Invitation link',
  inviteQrCode: 'QR code of the invitation link',
  inviteByPicture: 'Or show this QR code. A photo or screenshot of it works too.',
  ownWords: 'People you invite should see these words',
  inviteExpiry: 'It stops working <time/>. Keep this device on until your teammate is in.',
  inviteUsedBy: '<strong>{ $name }</strong> joined with this invite.',
  creatingInvite: 'Making a link…',
  inviteAnother: 'Invite another',
  copy: 'Copy',
  copied: 'Copied',
  noClipboard: 'The clipboard is not available. Select the link and copy it.',
  invitations: 'Invitations',
  openInvitations: '{ $count } open',
  invitationsText: 'Made on this device, until they stop working. Those of other devices are listed there.',
  invitationsLoading: 'Asking…',
  noInvitations: 'No invitation is open',
  noInvitationsText: 'Nobody can join by an invitation of this device now.',
  invitationOpen: 'Open: whoever has it can join, until it stops working <time/>.',
  invitationMade: 'Made <time/>',
  usedBy: 'Used by <strong>{ $name }</strong>',
  usedByAt: 'Used by <strong>{ $name }</strong>, <time/>',
  unknownDevice: 'a device that has not been heard of since',
  withdraw: 'Withdraw',
  withdrawn: 'Invitation withdrawn. Nobody gets in by it.',

  nobody: 'Other devices',
  formerly: 'Formerly { $names }',
  through: 'Connects through { $device }',
  removeAll: 'Remove all…',
  removeAllOf: 'Remove all devices of { $name }…',
  allAccess: 'All: { $access }',
  mixedAccess: 'Mixed access',
  changeAll: 'Change all',
  checkDevices: 'Any device can take any name. Check that you know each of these.',
  phoneOnReader: 'It can only read while { $device } is a reader.',
  phoneChangesLater: 'The change applies when { $device } is back online.',
  phonePending: `{ $change ->
    [removed] Removal waits for its computer
    [reader] Read-only access waits for its computer
   *[editor] Write access waits for its computer
  }`,
  mergeInto: 'Merge another name into { $name }…',
  mergeTitle: 'Merge two names',
  mergeText: '{ $name } gets the assignments, reminders and mentions of the other name.',
  otherName: 'The other name',
  otherNameHint:
    'A former name, or a spelling in your tables. If a computer still uses it, change it in Settings there.',
  merge: 'Merge',
  merged: '{ $from } is now { $to }',
  separate: 'Separate',
  separateName: 'Separate { $name }',
  changePhonePerson: 'Change who uses { $name }…',
  samePerson: 'Same person as { $name }',
  alreadyKnown: 'Are you already in this team on another device?',
  chooseName: 'Choose your name…',
  keepName: 'No, I am new',
  namesake: '{ $name } is already in this team, on { $devices }. Is that you?',
  thatIsMe: 'That’s me',
  notMe: 'Somebody else…',
  notNamesake: 'Not { $name }?',
  whoHint: 'Devices of the same person share reminders and mentions.',
  whoTitle: 'Who uses this computer?',
  yourName: 'Your name',
  knownPeople: 'Or choose yourself, if you are already in the team',
  nameTaken:
    '{ $name } is already in the team. Add an initial or a nickname, so that you do not get each other’s reminders.',
  save: 'Save',

  phones: 'Phones',
  noPhonesText: 'A phone in this network can tick a list and add a photo, in its browser.',
  phonesText: 'They come in through this device while it is on.',
  usePhone: 'Use a phone…',
  phoneOnline: 'Here',
  phoneNotScanned: 'Its code has not been scanned yet',
  phoneLastSeen: 'Last there <time/>',
  revokePhoneButton: 'Take back its key',
  revokePhone: 'Take back its key: { $name }',
  phoneTitle: 'Use a phone',
  phoneText:
    'Its browser opens your notes and lists. It can read, write, merge and add photos, under the name of this device. It cannot change the team or any settings.',
  phoneTextReadOnly: 'Its browser opens your notes and lists. It can read them, and change nothing.',
  phoneReadOnly: 'May only read',
  phoneReadOnlyOf: 'May only read: { $name }',
  phonesOfReader: 'A phone in this network can read in its browser, through this device while it is on.',
  phoneWarning:
    '<strong>Only in a network that you trust.</strong> Between phone and computer nothing is encrypted: others in the same Wi-Fi could read along, and use its key.',
  phonePerson: 'Who uses it',
  phonePersonHint: 'The phone shows this person’s reminders, and comments in their name.',
  phoneName: 'Name of the phone',
  phone: 'Phone',
  personsPhone: '{ $person }’s phone',
  phoneHost: 'This computer in the phone’s network',
  likelyHost: '{ $host } (likely)',
  showCode: 'Show the code',
  scanCode:
    'Point the phone’s camera at this picture, and open the address that it finds. The phone has to be in the same network.',
  phoneQrCode: 'QR code with the address for the phone',
  phoneAddress: 'Address for the phone',
  phoneCodeExpiry: 'It lets one phone in, and stops working <time/>.',
  phoneAdded: '<strong>{ $name }</strong> is in. Its key is listed under Team, where you can take it back.',
});
