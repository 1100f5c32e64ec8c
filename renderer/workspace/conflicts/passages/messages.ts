import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('passages', {
  original: 'Original',
  addNothing: 'Add nothing',
  removed: 'Removed',
  blank: 'No text',
  keepBoth: `{ $count ->
    [2] Keep both
   *[other] Keep all
  }`,
  cause: `{ $kind ->
    [parent] One version changes “{ $line }”, and another edits the text below it.
    [number] Several versions change “{ $line }” in the same way. Check its numbers.
    [name] Several versions define “{ $line }”. If you keep more than one, rename the others.
    [json] These changes can’t be combined: the result would be invalid JSON.
   *[line] Several changes affect “{ $line }”. Together they may repeat or misplace it.
  }`,
  partOfQuestion: 'Part of the conflict above',
  automatic: 'Merged automatically',
  review: 'Review',
  unchangedLines: `{ $count ->
    [one] Show { $count } unchanged line
   *[other] Show { $count } unchanged lines
  }`,
  combine: 'Combine changes',
  change: 'Change { $number } of { $count }',
  nothing: 'no text',
  newLine: 'line break',
  space: 'space',
  changesLeft: `{ $count ->
    [one] { $count } unresolved change
   *[other] { $count } unresolved changes
  }`,
});
