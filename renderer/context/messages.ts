import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('context', {
  phoneLocked: 'This phone is not let in',
  phoneLockedText:
    'Its key was taken back, its code was used or is too old, or it has not been here for 30 days. On the computer, choose Team, then Use a phone, and scan the new code.',
  newerRelease: `{ $count ->
    [one] 1 of { $total } devices runs a newer Ringleaf
   *[other] { $count } of { $total } devices run a newer Ringleaf
  }`,
  homeScreen: 'Home',
  inboxScreen: 'Inbox',
  notesScreen: 'Notes & lists',
  tagsScreen: 'Tags',
  teamScreen: 'Team',
  trashScreen: 'Trash',
  folderScreen: 'Folder settings',
  settingsScreen: 'Settings',
  spaceScreen: 'Disk space',
  advancedScreen: 'Advanced settings',
  ringScreen: 'Where copies are',

  chooseDiskFolder: 'Choose…',
  diskFolderHint: 'The full path of a folder on this computer.',

  notifications: 'Notifications',
  closeNotification: 'Close toast',

  reloadsWhenBack: 'This fills in by itself once it is back.',
  tryAgain: 'Try again',

  movedOne: '{ $title } is in { $folder } now.',
  movedMany: '{ $count } items are in { $folder } now.',
  deletedOne: 'Deleted { $title }',
  deletedMany: `{ $count ->
    [one] Deleted 1 item
   *[other] Deleted { $count } items
  }`,
  renamed: '{ $from } is now { $to }.',
  moveUnsaved: 'What is typed in { $title } is not saved yet, so it keeps its title for now.',
  folderExists: 'There is a folder of that name. Choose another one.',
  partlyMoved: '{ $done } moved, { $stayed } stayed.',
  partlyDeleted: '{ $done } deleted, { $stayed } stayed.',
  partlyUndone: '{ $done } are back, { $stayed } are not.',
  linksUpdated: `{ $count ->
    [one] The links in one note follow.
   *[other] The links in { $count } notes follow.
  }`,
  linksMaybeStale: 'Some links may still have the old name.',
  renamedByOther: '{ $person } renamed { $from }: it is { $to } now.',
  movedByOther: '{ $person } moved { $from }: it is { $to } in { $folder } now.',
});
