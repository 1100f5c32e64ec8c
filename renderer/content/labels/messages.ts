import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('labels', {
  title: 'Print labels',
  format: 'Labels',
  sheetFormat: `{ $paper ->
    [letter] Letter
   *[a4] A4
  }, { $count } of { $width } × { $height } mm ({ $product })`,
  singleFormat: 'Label printer, { $width } × { $height } mm ({ $product })',
  product: `{ $id ->
   *[a4-21] Avery L7160
    [a4-24] Zweckform 3475
    [a4-65] Avery L7651
    [letter-30] Avery 5160
    [single-62] Brother DK-11209
    [single-57] Dymo 11354
    [single-89] Dymo 99012
  }`,
  column: 'Also print',
  noColumn: 'No column',
  start: 'Start at label',
  startHint: 'On a used sheet, counted row by row.',
  startInvalid: 'Enter a number from 1 to { $limit }.',
  preview: 'Preview of the first page',
  preparing: 'Preparing the labels: { $done } of { $count }',
  count: `{ $count ->
    [one] One label.
   *[other] { $count } labels.
  }`,
  onSheets: `{ $count ->
    [one] One label
   *[other] { $count } labels
  } on { $sheets ->
    [one] one sheet
   *[other] { $sheets } sheets
  }.`,
  omitted: `{ $count ->
    [one] One record no longer exists.
   *[other] { $count } records no longer exist.
  }`,
  scaleHint: 'Print at 100 %, without margins.',
  tooMany: 'Up to { $limit } labels can be printed at once, and these are { $count }. Select fewer records.',
  failed: 'The labels could not be prepared. { $reason }',
  print: 'Print',
  close: 'Close',
  deleted: 'This label belongs to “{ $title }” in { $folder }, which was deleted.',
  showTrash: 'Show Trash',
  unknown: 'No record has this label. It may belong to another team, or to a device that has not synced yet.',
  arriving: 'The record of this label was moved, and this device is still receiving the move. Scan it again shortly.',
  lookupFailed: 'The label could not be looked up. { $reason }',
});
