import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('undo', {
  undo: 'Undo',
  undone: 'Undone: { $label }',
  nothingToUndo: 'Nothing to undo.',
  redo: 'Redo',
  redone: 'Redone: { $label }',
  nothingToRedo: 'Nothing to redo.',
  redoFailed: 'Could not redo it: { $reason }',
  undoFailed: 'Could not take it back: { $reason }',
  tryAgain: 'Try again',
  undoStep: 'Undo: { $label }',
  lastChange: 'Your last change',
  jobName: `{ $kind ->
    [move] Move
    [rename] Rename
    [deletion] Deletion
    [undeletion] Return from the trash
    [import] Import
    [sheet-import] Import of a spreadsheet
    [table-change] Change of many records
    [choice-rename] Renaming of choices
    [keep-both] Keep both
    [restore] Return to an earlier time
    [backup-restore] Restore of a backup
    [duplicate] Duplicate
    [copy] Copy to another team
   *[export] Export
  }`,
  jobTitle: `{ $others ->
    [0] { $job } · { $name }
   *[other] { $job } · { $name } and { $others } more
  }`,
  partlyUndone: 'Partly undone: { $label }.',
  kept: 'Kept because of later work: { $count }.',
  failed: 'Failures: { $count }.',
  changedSince: `{ $others ->
    [0] Not undone: { $title } has changed since.
   *[other] Not undone: { $title } and { $others } more have changed since.
  }`,
  final: 'This cannot be undone: { $label }. Undo again for the step before.',
  finalChange: `{ $kind ->
    [access] Change of access
    [attachment] File added to a closed note
    [format] Change of the file type or encoding
    [members] Change of the team’s devices
    [trash] Emptying the trash
    [version] Choice between versions
   *[settings] Change of settings
  }`,
  edited: 'Edited { $title }',
  choiceAdded: 'Added the choice { $choice }',
  created: 'Created { $title }',
  merged: 'Merged { $title }',
  uploaded: `{ $others ->
    [0] Added { $title }
   *[other] Added { $title } and { $others } more
  }`,
  cellChange: '{ $column } of { $record }',
  inTable: '{ $label } ({ $folder })',
  tableChange: 'Change in { $folder }',
});
