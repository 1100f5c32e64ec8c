import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('file-editing', {
  openBy: `{ $count ->
    [one] { $names } has this open.
   *[other] { $names } have this open.
  }`,
  maybeOpenBy: '{ $names } may still have this open.',
  noLock: 'If you also save changes, there will be two versions to choose from.',
  openHere: 'You have this open.',
  openedHere: 'You opened this in its program.',
  eachSave: 'Each save there becomes a new version.',
  storing: 'Your save is being stored…',
  stored: 'Your last save is stored.',
  openInProgram: 'Open in its program',
  done: 'Done',
  notStored: 'Your last save is not stored.',
  keptAt: 'Ringleaf keeps trying. Your changes stay in { $path }',
  showCopy: 'Show the file',
  retry: 'Try again',
  versions: 'Versions of this file',
  openReadOnly: 'Open read-only',
  download: 'Download',
  choose: 'Keep this one',
  chosen: 'This version was kept.',
  keepBoth: `{ $count ->
    [2] Keep both
   *[other] Keep all
  }`,
  keepBothHint: `{ $count ->
    [2] The first version keeps the name, and the second becomes a file beside it.
   *[other] The first version keeps the name, and the others become files beside it.
  }`,
  keptAs: 'Also kept as { $names }',
});
