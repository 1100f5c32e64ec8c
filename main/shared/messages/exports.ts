import { translator } from '../i18n/translator.ts';

export const t = translator('exports', {
  notAbsolute: 'Enter the full path to the folder.',
  notEmpty: '{ $dir } isn’t empty. Choose a new or empty folder.',
  noFolder: 'The folder { $dir } doesn’t exist.',
  unwritable: 'Couldn’t write { $path }: { $cause }',
  diskFull: 'The disk containing { $dir } is full.',
  unknownExport: 'Couldn’t find this export. Ringleaf may have restarted.',
  laterManifest: 'This export was created by a newer version of Ringleaf. Update Ringleaf on this device.',
  damagedManifest:
    'The file { $name } in this export is damaged ({ $cause }). Remove it to import the other files under their file names.',
});
