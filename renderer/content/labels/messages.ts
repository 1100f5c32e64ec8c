import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('labels', {
  title: 'Print labels',
  format: 'Label size',
  sheetFormat: `{ $paper ->
    [letter] Letter
   *[a4] A4
  }, { $count } per sheet, { $width } × { $height } mm ({ $product })`,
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
  column: 'Extra column',
  noColumn: 'None',
  start: 'Start at label',
  startHint: 'For partly used sheets. Count row by row.',
  startInvalid: 'Enter a number from 1 to { $limit }.',
  preview: 'Preview of the first page',
  preparing: 'Preparing labels ({ $done } of { $count })…',
  count: `{ $count ->
    [one] 1 label.
   *[other] { $count } labels.
  }`,
  onSheets: `{ $count ->
    [one] 1 label
   *[other] { $count } labels
  } on { $sheets ->
    [one] 1 sheet
   *[other] { $sheets } sheets
  }.`,
  omitted: `{ $count ->
    [one] 1 item no longer exists.
   *[other] { $count } items no longer exist.
  }`,
  scaleHint: 'Print at 100% scale with no margins.',
  tooMany: 'You can print up to { $limit } labels at a time, but you selected { $count }. Select fewer items.',
  failed: 'Couldn’t prepare the labels. { $reason }',
  print: 'Print',
  close: 'Close',
  deleted: 'This label is for “{ $title }”, which was deleted from { $folder }.',
  showTrash: 'Open Trash',
  unknown: 'No item matches this label. The item may belong to another team or may not have synced yet.',
  arriving: 'This item was moved and is still syncing. Scan the label again in a moment.',
  lookupFailed: 'Couldn’t look up the label. { $reason }',
});
