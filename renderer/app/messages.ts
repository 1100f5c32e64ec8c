import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('app', {
  everywhereAccepted: 'Syncing everything to every device',
  lostOnPhone: 'Your edits are kept on this phone and will sync when both devices are on the same network.',
  lostOnComputer: 'Your edits are kept on this device. Ringleaf will restart automatically.',
  lostInBrowser: 'Your edits are kept in this browser. Start Ringleaf again to continue.',
  tryNow: 'Try again',
  wantsToJoin: '{ $person } wants to join.',
  compareWords: 'Compare words',
  readOnly: 'This device can’t save changes. { $reason }',
  backups: 'Backups',
  backupsDetail: 'Settings',
  restoreBackup: 'Restore from backup…',
  freeSpace: 'Free up space',
  everywhereOffer: 'Keep everything on every device ({ $size })?',
  everywhereOfferAtLeast: 'Keep everything on every device (over { $size })?',
  everywhereHint:
    'You can then open and edit everything while other devices are offline. This applies to the whole team.',
  everywhereAccept: 'Keep everything',
  everywhereDecline: 'No thanks',
  askLater: 'Ask me later',
  unsavedDrafts: `{ $others ->
    [0] Ringleaf closed before your changes to { $title } were saved.
   *[other] Ringleaf closed before your changes to { $title } and { $others } more were saved.
  }`,
  readerDrafts: `{ $others ->
    [0] Your changes to { $title } aren’t saved to the team.
   *[other] Your changes to { $title } and { $others } more aren’t saved to the team.
  }`,
  openDraft: 'Open draft',
  archived: 'This device has archived data.',
  archivedOfTeam: 'This device has archived data from the team “{ $team }”.',
  archivedWithoutTeam: 'Create or join a team to restore it.',
  archivedHint: 'This may be the only copy.',
  restoreArchived: 'Restore…',
  dismissArchived: 'Dismiss',
  newerRelease: '{ $summary }. Update this device when you’re ready. Nothing will be lost in the meantime.',

  foldersLoading: 'Loading folders…',
  foldersFailed: 'Couldn’t load folders',
  firstNote: 'Write your team’s first note',
  firstNoteHint:
    'Notes save automatically and sync to your team. To import from another app, drop its export or a folder here.',
  firstNoteAlone: 'Write your first note',
  firstNoteHintAlone:
    'Your notes stay private on this device until you invite someone. To import from another app, drop its export or a folder here.',
  writeNote: 'New note',
  startTable: 'New table…',
  inviteFirst: 'Invite…',
  importFirstFile: 'Import…',
  nothingToRead: 'No notes yet',
  nothingToReadHint: 'Your team’s notes will appear here.',
  chooseToRead: 'Select a note from the list.',
  readerKeys: '<choose/> to select, <open/> to open',
  readOnlyMark: 'Read-only',
  recentWork: 'Recent',
  noRecentWorkHint: 'Items you open will appear here.',
  nothingOpen: 'No note selected',
  nothingOpenHint: 'Select a note from the list or create a new one.',
  listKeys: '<choose/> to select, <open/> to open, <create/> to create',

  palette: 'Search and commands',
  palettePlaceholder: 'Search or run a command…',
  results: 'Results',

  newFromTemplate: 'New note from template: { $name }',
  taggedCount: `{ $count ->
    [one] { $count } note
   *[other] { $count } notes
  }`,
  searching: 'Searching…',
  searchFailed: 'Couldn’t search your notes. { $reason }',
  indexing: 'Still indexing. Results may be incomplete.',
  noResults: 'No results for “{ $query }”.',

  mainNavigation: 'Main',
  search: 'Search',
  inOtherTeam: 'In “{ $team }”',
  conflictCountUnit: 'in conflict',
  unreadCountUnit: 'unread',
  inComment: 'Comment: { $text }',
  inboxPartial: 'Mentions and double bookings may be missing because some devices didn’t respond.',
  inboxLoading: 'Loading your Inbox…',
  inboxEmpty: 'You’re all caught up',
  inboxEmptyHint: 'Conflicts, reminders and mentions will appear here.',
  dueCountUnit: 'due',
  new: 'New',
  newFolder: 'New folder',
  guide: 'Help',
  switchTheme: `{ $theme ->
    [light] Theme: Light
    [dark] Theme: Dark
   *[system] Theme: System
  }`,

  startFailedOnPhone: 'Check that the computer is on and connected to the same network. Retrying automatically…',
  startFailed: 'Retrying automatically. If the problem continues, restart Ringleaf.',
  noToken: 'Token required',
  noTokenText: 'Add ?token= to the address, followed by the token from the file http-token in Ringleaf’s data folder.',
  tryAgainNow: 'Try again',
  starting: 'Starting Ringleaf',

  unsavedTyping: 'Not saved yet',
  unsavedTypingHint: 'Your latest changes aren’t saved yet. They’re only a draft on this device.',
  safeToClose: 'Safe to close?',
  stopped: 'Ringleaf has stopped',
  devicesOnline: `{ $count ->
    [one] { $online } of 1 device online
   *[other] { $online } of { $count } devices online
  }`,
  stoppedHint:
    'Sync status is unavailable because Ringleaf has stopped. Saved changes are on this device and will sync when it restarts.',

  setTheme: `{ $theme ->
    [light] Light theme
    [dark] Dark theme
   *[system] System theme
  }`,
  goTo: 'Go to',
  writeGroup: 'Create',
  teamGroup: 'Team',
  appearanceGroup: 'Appearance',
  helpGroup: 'Help',
  folderGroup: 'Folder',
  tableGroup: 'Table',
  viewOf: 'View in { $table }',
  homeDetail: 'Recent items and changes',
  inboxDetail: 'Conflicts and due dates',
  inboxKeywords: 'siblings, merge',
  ringScreenDetail: 'Where copies are stored',
  ringDetail: 'Ring',
  ringSection: `{ $section ->
    [replicas] Replicas and version vectors
    [hints] Hints for offline devices
   *[repair] Replica repair
  }`,
  ringKeywords: `{ $section ->
    [replicas] replication, vector clocks
    [hints] hinted handoff
   *[repair] repair now, anti-entropy, Merkle
  }`,
  quorums: 'Read and write quorums',
  advancedGroup: 'Advanced',
  exportFile: 'Export',
  exportFileDetail: 'Everything or one folder',
  restoreToTime: 'Restore to an earlier time',
  importFile: 'Import',
  importFileDetail: 'Folders, other apps, backups',
  rejoin: 'Rejoin team',
  invite: 'Invite to team',
  letIn: 'Add a nearby device',
  letInDetail: 'Invite without a link',
  openInvitations: 'Invites',
  connectionHelp: 'Connection help',
  connectionHelpDetail: 'Troubleshoot sync',
  openGuide: 'Open Help',
  shortcuts: 'Keyboard shortcuts',
});
