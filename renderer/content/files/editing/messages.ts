import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('file-editing', {
  openBy: `{ $count ->
    [one] { $names } has this file open.
   *[other] { $names } have this file open.
  }`,
  maybeOpenBy: '{ $names } may still have this file open.',
  noLock: 'If you also save changes, you’ll have to choose between two versions.',
  openHere: 'You have this file open.',
  openedHere: 'You opened this file in another app.',
  eachSave: 'Each save creates a new version.',
  storing: 'Saving to Ringleaf…',
  stored: 'Saved to Ringleaf.',
  openInProgram: 'Open in default app',
  done: 'Done',
  notStored: 'Couldn’t save your latest changes to Ringleaf.',
  keptAt: 'Ringleaf will keep trying. Your changes are in { $path }',
  showCopy: 'Show in folder',
  retry: 'Try again',
  versions: 'File versions',
  openReadOnly: 'Open read-only',
  download: 'Download',
  choose: 'Keep this version',
  chosen: 'Version kept',
  keepBoth: `{ $count ->
    [2] Keep both
   *[other] Keep all
  }`,
  keepBothHint: `{ $count ->
    [2] The first version keeps its name. The second is saved as a separate file.
   *[other] The first version keeps its name. The others are saved as separate files.
  }`,
  keptAs: 'Also saved as { $names }',
});
