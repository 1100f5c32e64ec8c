import type { Translation } from '../i18n/translator.ts';
import type { t } from './exports.ts';

export default {
  exports: {
    notAbsolute: 'Geben Sie den vollständigen Pfad des Ordners ein.',
    notEmpty: '{ $dir } ist nicht leer. Wählen Sie einen neuen oder leeren Ordner.',
    noFolder: 'Der Ordner { $dir } existiert nicht.',
    unwritable: '{ $path } konnte nicht geschrieben werden: { $cause }',
    diskFull: 'Der Datenträger mit { $dir } ist voll.',
    unknownExport: 'Dieser Export wurde nicht gefunden. Möglicherweise wurde Ringleaf neu gestartet.',
    laterManifest:
      'Dieser Export stammt von einer neueren Version von Ringleaf. Aktualisieren Sie Ringleaf auf diesem Gerät.',
    damagedManifest:
      'Die Datei { $name } in diesem Export ist beschädigt ({ $cause }). Entfernen Sie sie, um die anderen Dateien unter ihren Dateinamen zu importieren.',
  },
} satisfies Translation<typeof t>;
