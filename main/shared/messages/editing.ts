import { translator } from '../i18n/translator.ts';

export const t = translator('editing', {
  severalVersions: 'This file has several versions. Choose one, or keep both.',
  cancelled: 'Opening the file was cancelled.',
  noRoom: 'Not enough disk space for a copy of this file ({ $size } MiB).',
  otherTeam: 'This device is no longer in the team that the file belongs to.',
  departed: 'Couldn’t save your changes because the file was moved to another team after you opened it.',
  incomplete: 'The other app didn’t finish writing the file. Save it again.',
  notAFile: 'Couldn’t save because a folder or link has replaced the file. Move it, then save again.',
  locked: 'The file is locked by another app. Close it in that app.',
  unreadable: 'Couldn’t read the working copy: { $reason }',
});
