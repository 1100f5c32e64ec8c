import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('app', {
  everywhereAccepted: 'Every device gets its copies now.',
  lostOnPhone: 'What you type is kept on this phone. It goes on by itself once both are in one network.',
  lostOnComputer: 'What you type is kept here. It is started again by itself.',
  lostInBrowser: 'What you type is kept here. If Ringleaf was stopped, start it again.',
  tryNow: 'Try now',
  wantsToJoin: '{ $person } wants to join.',
  compareWords: 'Compare words',
  readOnly: 'This device takes no writes now: { $reason }',
  backups: 'Backups',
  backupsDetail: 'In Settings',
  restoreBackup: 'Restore a backup…',
  freeSpace: 'Free up space',
  everywhereOffer: 'Keep everything on every device? { $size }',
  everywhereOfferAtLeast: 'Keep everything on every device? Over { $size }',
  everywhereHint: 'Then all of it opens and can be changed while others are off. The answer is for the whole team.',
  everywhereAccept: 'Keep everything',
  everywhereDecline: 'Leave it as it is',
  askLater: 'Ask me later',
  unsavedDrafts: `{ $others ->
    [0] What you typed in { $title } was not saved before Ringleaf was closed.
   *[other] What you typed in { $title } and { $others } more was not saved before Ringleaf was closed.
  }`,
  readerDrafts: `{ $others ->
    [0] What you typed in { $title } is not saved for the team.
   *[other] What you typed in { $title } and { $others } more is not saved for the team.
  }`,
  openDraft: 'Open it',
  archived: 'This computer has records from before.',
  archivedOfTeam: 'This computer has records from before, of the team “{ $team }”.',
  archivedWithoutTeam: 'They are kept. Start a team or join one: then they can be brought back.',
  archivedHint: 'Some of them may be nowhere else.',
  restoreArchived: 'Bring them back…',
  dismissArchived: 'Leave them where they are',
  newerRelease: '{ $summary }. Install it here too when it suits you; nothing is lost meanwhile.',

  foldersLoading: 'Reading the folders…',
  foldersFailed: 'The folders could not be read',
  firstNote: "Write your team's first note",
  firstNoteHint:
    "It saves itself, and is on your teammates' devices a moment later. To move in from another app, drop its export or a folder here.",
  firstNoteAlone: 'Write your first note',
  firstNoteHintAlone:
    'Your notes here are private: they stay on this device unless you invite somebody. To move in from another app, drop its export or a folder here.',
  writeNote: 'Write a note',
  startTable: 'Start a table…',
  inviteFirst: 'Invite somebody…',
  importFirstFile: 'Import…',
  nothingToRead: 'Nothing to read yet',
  nothingToReadHint: 'What your team writes appears here.',
  chooseToRead: 'Choose a note from the list.',
  readerKeys: '<choose/> to choose, <open/> to open',
  readOnlyMark: 'Read only',
  recentWork: 'Your recent work',
  noRecentWork: 'Pick up where you left off',
  noRecentWorkHint: 'The pages that you open appear here.',
  nothingOpen: 'Nothing is open',
  nothingOpenHint: 'Choose a note from the list, or begin a new one.',
  listKeys: '<choose/> to choose, <open/> to open, <create/> for a new one',

  palette: 'Search and commands',
  palettePlaceholder: 'Find any word, or do something…',
  results: 'Results',

  newFromTemplate: 'New note from template: { $name }',
  taggedCount: `{ $count ->
    [one] { $count } note
   *[other] { $count } notes
  }`,
  searching: 'Searching…',
  searchFailed: 'Your notes could not be searched. { $reason }',
  indexing: 'The index is being made: there may be more in a minute.',
  noResults: 'Nothing on this device has “{ $query }” in it.',

  mainNavigation: 'Main',
  search: 'Search',
  inOtherTeam: 'In “{ $team }”',
  conflictCountUnit: 'to merge',
  unreadCountUnit: 'unread',
  inComment: 'Comment: { $text }',
  dueCountUnit: 'due',
  new: 'New',
  folders: 'Folders',
  newFolder: 'New folder',
  guide: 'How do I …?',
  switchTheme: `{ $theme ->
    [light] Theme: light
    [dark] Theme: dark
   *[system] Theme: as the system
  }`,

  startFailedOnPhone: 'It has to be on, and in the same network as this device. It is tried again by itself.',
  startFailed: 'It is tried again by itself. If this stays, start Ringleaf anew.',
  tryAgainNow: 'Try again now',
  starting: 'Starting Ringleaf',

  unsavedTyping: 'Not saved yet',
  unsavedTypingHint: 'Not yet. Something that was typed here is not saved, so it is only a draft on this device.',
  safeToClose: 'Safe to close this device?',
  stopped: 'Ringleaf has stopped',
  devicesOnline: `{ $count ->
    [one] { $online } of 1 device here
   *[other] { $online } of { $count } devices here
  }`,
  stoppedHint:
    'Ringleaf has stopped on this computer, so this is not known. What was saved is on this disk; copies that waited go out once it runs again.',

  setTheme: `{ $theme ->
    [light] Light theme
    [dark] Dark theme
   *[system] Theme of the system
  }`,
  goTo: 'Go to',
  writeGroup: 'Write',
  teamGroup: 'Team',
  appearanceGroup: 'Look',
  helpGroup: 'Help',
  folderGroup: 'Folder',
  tableGroup: 'Table',
  viewOf: 'View of { $table }',
  homeDetail: 'Recent work, changes',
  inboxDetail: 'Conflicts to merge, due',
  inboxKeywords: 'siblings',
  ringDetail: 'Ring',
  ringSection: `{ $section ->
    [replicas] Replicas and version vectors
    [hints] Hints waiting for absent devices
   *[repair] Repair of copies
  }`,
  ringKeywords: `{ $section ->
    [replicas] replication, vector clocks
    [hints] hinted handoff
   *[repair] repair now, anti-entropy, Merkle
  }`,
  quorums: 'Read and write quorums',
  advancedGroup: 'Advanced',
  exportFile: 'Export to a file',
  exportFileDetail: 'Everything, or a folder',
  restoreToTime: 'Go back to a time',
  importFile: 'Import',
  importFileDetail: 'Folders, other apps, backups',
  rejoin: 'Join the team again',
  invite: 'Invite to the team',
  letIn: 'Add a nearby device',
  letInDetail: 'Invite without a link',
  openInvitations: 'Open invitations',
  connectionHelp: 'Connection help',
  connectionHelpDetail: 'Why do changes not arrive?',
  openGuide: 'How do I …? The guide',
  shortcuts: 'Keyboard shortcuts',
});
