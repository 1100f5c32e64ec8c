import { translator } from '../../main/shared/i18n/translator.ts';

export const t = translator('context', {
  notesScreen: 'Notes & lists',
  tagsScreen: 'Tags',
  conflictsScreen: 'To merge',
  activityScreen: 'Changes',
  teamScreen: 'Team',
  trashScreen: 'Trash',
  folderScreen: 'How this folder is kept',
  settingsScreen: 'Settings',
  advancedScreen: 'Advanced settings',
  ringScreen: 'Where copies are',

  notifications: 'Notifications',
  closeNotification: 'Close toast',

  reloadsWhenBack: 'This fills in by itself once it is back.',
  tryAgain: 'Try again',

  undo: 'Undo',

  moveBusy: 'Other notes are being moved. Try again in a moment.',
  recordsMoved: `{ $count ->
    [one] 1 record is in { $folder } now.
   *[other] { $count } records are in { $folder } now.
  }`,
  renamed: '{ $from } is now { $to }.',
  moveUnsaved: 'What is typed in { $title } is not saved yet, so it keeps its title for now.',
  moveIntoItself: 'A folder cannot go into itself.',
  movePartial: 'Some of this folder is on devices that are away. Move it when they are back.',
  folderEmpty: 'There is nothing in this folder.',
  folderExists: 'There is a folder of that name. Choose another one.',
  partlyMoved: '{ $moved } moved, { $stayed } stayed.',
  undoFailed: 'Could not take it back',
  partlyUndone: '{ $undone } are back, { $stayed } are not',
  linksUpdated: `{ $count ->
    [one] The links in one note follow.
   *[other] The links in { $count } notes follow.
  }`,
  linksMaybeStale: 'Some links may still have the old name.',
  renamedByOther: '{ $person } renamed { $from }: it is { $to } now.',
  movedByOther: '{ $person } moved { $from }: it is { $to } in { $folder } now.',

  moveSourceGone: 'It is not there any more: somebody deleted or renamed it.',
  titleTaken: 'That title is taken. Choose another one.',
  mergeBeforeMove: 'It waits to be merged, and { $folder } keeps only the later of two edits. Merge it first.',
  oldTitleRemains: 'It is there under both titles, because the old one could not be deleted. Try it again.',
});
