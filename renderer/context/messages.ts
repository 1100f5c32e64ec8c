import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('context', {
  phoneLocked: 'This phone doesn’t have access',
  phoneLockedText:
    'The code is no longer valid, access was revoked, or the phone hasn’t connected in 30 days (a week on an iPhone). On your computer, go to Team, select Connect a phone and scan the new code.',
  newerRelease: `{ $count ->
    [one] 1 of { $total } devices has a newer version of Ringleaf
   *[other] { $count } of { $total } devices have a newer version of Ringleaf
  }`,
  homeScreen: 'Home',
  inboxScreen: 'Inbox',
  libraryScreen: 'Library',
  tagsScreen: 'Tags',
  teamScreen: 'Team',
  trashScreen: 'Trash',
  folderScreen: 'Folder settings',
  settingsScreen: 'Settings',
  spaceScreen: 'Disk space',
  advancedScreen: 'Advanced',
  ringScreen: 'Ring',

  chooseDiskFolder: 'Choose…',
  diskFolderHint: 'Enter the full path to a folder on this computer.',

  notifications: 'Notifications',
  closeNotification: 'Dismiss notification',

  reloadsWhenBack: 'This view will reload automatically.',
  tryAgain: 'Try again',

  movedOne: 'Moved { $title } to { $folder }',
  movedMany: 'Moved { $count } items to { $folder }',
  deletedOne: 'Deleted { $title }',
  deletedMany: `{ $count ->
    [one] Deleted 1 item
   *[other] Deleted { $count } items
  }`,
  renamed: 'Renamed { $from } to { $to }',
  moveUnsaved: '{ $title } has unsaved changes. Try again once they’re saved.',
  folderExists: 'A folder with this name already exists.',
  partlyMoved: '{ $done } moved, { $stayed } not moved.',
  partlyDeleted: '{ $done } deleted, { $stayed } not deleted.',
  partlyUndone: '{ $done } restored, { $stayed } not restored.',
  linksUpdated: `{ $count ->
    [one] Updated links in 1 note.
   *[other] Updated links in { $count } notes.
  }`,
  linksMaybeStale: 'Some notes couldn’t be checked or updated, and may still link to the old name.',
  filesKept: `{ $count ->
    [one] Moved 1 file to the folder of a note that uses it.
   *[other] Moved { $count } files to the folders of notes that use them.
  }`,
  filesMaybeLinked: 'Some notes couldn’t be checked or updated, and may use files that are now in the Trash.',
  linksUnscanned: 'Links in { $names } weren’t checked because search is turned off there.',
  attachmentsLeft: 'Attachments weren’t moved because notes that couldn’t be checked may use them.',
  renamedByOther: '{ $person } renamed { $from } to { $to }.',
  movedByOther: '{ $person } moved { $from } to { $folder } / { $to }.',
});
