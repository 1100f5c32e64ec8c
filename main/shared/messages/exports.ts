import { translator } from '../i18n/translator.ts';

export const t = translator('exports', {
  notAbsolute: 'Give the folder’s whole path, from the top of its disk.',
  notEmpty: '{ $dir } is not empty, and an export overwrites nothing. Choose a new or an empty folder.',
  noFolder: 'There is no folder { $dir }.',
  unwritable: '{ $path } cannot be written: { $cause }',
  diskFull: 'The disk of { $dir } is full.',
  unknownExport: 'There is no such export. Ringleaf may have started anew.',
  laterManifest: 'A later release of Ringleaf made this export. Update this device.',
  damagedManifest:
    'The file { $name } of this export is damaged ({ $cause }). Without that file, the others are imported under their file names.',
});
