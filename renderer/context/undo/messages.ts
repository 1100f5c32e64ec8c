import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('undo', {
  undo: 'Undo',
  undone: 'Undone: { $label }',
  nothingToUndo: 'Nothing to undo',
  redo: 'Redo',
  redone: 'Redone: { $label }',
  nothingToRedo: 'Nothing to redo',
  redoFailed: 'Couldn’t redo. { $reason }',
  undoFailed: 'Couldn’t undo. { $reason }',
  tryAgain: 'Try again',
  undoStep: 'Undo: { $label }',
  lastChange: 'Your last change',
  jobName: `{ $kind ->
    [move] Move
    [rename] Rename
    [deletion] Delete
    [undeletion] Restore from Trash
    [import] Import
    [sheet-import] Spreadsheet import
    [table-change] Bulk edit
    [choice-rename] Rename choices
    [keep-both] Keep both
    [restore] Restore to an earlier time
    [backup-restore] Restore from backup
    [duplicate] Duplicate
    [copy] Copy to another team
   *[export] Export
  }`,
  jobTitle: `{ $others ->
    [0] { $job } · { $name }
   *[other] { $job } · { $name } and { $others } more
  }`,
  partlyUndone: 'Partly undone: { $label }.',
  kept: '{ $count } skipped because of later edits.',
  failed: '{ $count } failed.',
  changedSince: `{ $others ->
    [0] Couldn’t undo because { $title } has since changed.
   *[other] Couldn’t undo because { $title } and { $others } more have since changed.
  }`,
  final: '{ $label } can’t be undone. Undo again to skip to the previous change.',
  finalChange: `{ $kind ->
    [access] Changing permissions
    [attachment] Attaching a file to a closed note
    [format] Changing the file type or encoding
    [members] Changing the team’s devices
    [trash] Emptying the Trash
    [version] Choosing a version
   *[settings] Changing settings
  }`,
  edited: 'Edited { $title }',
  choiceAdded: 'Added choice { $choice }',
  created: 'Created { $title }',
  merged: 'Merged { $title }',
  uploading: `{ $others ->
    [0] Upload of { $title }
   *[other] Upload of { $title } and { $others } more
  }`,
  uploaded: `{ $others ->
    [0] Added { $title }
   *[other] Added { $title } and { $others } more
  }`,
  cellChange: '{ $column } of { $record }',
  inTable: '{ $label } ({ $folder })',
  tableChange: 'Edited { $folder }',
});
