import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableSaving', {
  cellsChanged: `{ $count ->
    [one] 1 cell changed.
   *[other] { $count } cells changed.
  }`,
  cellsSkipped: `{ $count ->
    [one] Skipped { $count } cell that is in conflict, calculated, editable only in the opened row, or changed by someone else.
   *[other] Skipped { $count } cells that are in conflict, calculated, editable only in the opened row, or changed by someone else.
  }`,
  cellsChangedByOthers: `{ $count ->
    [one] Skipped { $count } cell that someone else changed: { $records }.
   *[other] Skipped { $count } cells that someone else changed: { $records }.
  }`,
  recordsAndMore: '{ $records } and { $count } more',
  cellsUndone: `{ $count ->
    [one] { $count } cell reverted.
   *[other] { $count } cells reverted.
  }`,
  cellsRedone: `{ $count ->
    [one] { $count } cell change redone.
   *[other] { $count } cell changes redone.
  }`,
  cellsNotReverted: `{ $count ->
    [one] Skipped { $count } cell that has changed since or is unavailable.
   *[other] Skipped { $count } cells that have changed since or are unavailable.
  }`,
  recordsChanged: `{ $count ->
    [one] 1 row changed.
   *[other] { $count } rows changed.
  }`,
  recordsCreated: `{ $count ->
    [one] 1 row added.
   *[other] { $count } rows added.
  }`,
  recordsDeleted: `{ $count ->
    [one] 1 row deleted.
   *[other] { $count } rows deleted.
  }`,
  recordsUndone: `{ $count ->
    [one] { $count } row reverted.
   *[other] { $count } rows reverted.
  }`,
  recordsKept: `{ $count ->
    [one] Later edits were kept in { $count } row.
   *[other] Later edits were kept in { $count } rows.
  }`,
  recordsFailed: `{ $count ->
    [one] Skipped { $record }. { $reason }
   *[other] Skipped { $count } rows, including { $record }. { $reason }
  }`,
  cellChangedSince: 'Skipped this cell because it has changed in the meantime.',
  draftsSaved: `{ $count ->
    [one] Recovered and saved { $count } change from your last session.
   *[other] Recovered and saved { $count } changes from your last session.
  }`,
  inputNotRestored: 'Your earlier entry “{ $typed }” for { $column } in { $record } wasn’t saved.',
  mayOnlyRead: 'This device now has read-only access.',
  unsavedInFolder: `{ $count ->
    [one] { $count } change in { $folder } isn’t saved yet. { $reason }
   *[other] { $count } changes in { $folder } aren’t saved yet. { $reason }
  }`,
  nameTaken: '“{ $record }” already exists.',
  notARecord: '{ $record } can’t be shown as a row.',
  recordNotRemoved: 'Couldn’t remove { $record }. { $reason }',
  reasonChangedSince: 'The row has been edited in the meantime.',
});
