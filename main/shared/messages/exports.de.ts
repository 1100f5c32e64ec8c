import type { Translation } from '../i18n/translator.ts';
import type { t } from './exports.ts';

export default {
  exports: {
    notAbsolute: 'Geben Sie den ganzen Pfad des Ordners an.',
    notEmpty: '{ $dir } ist nicht leer, und ein Export überschreibt nichts. Wählen Sie einen neuen oder leeren Ordner.',
    noFolder: 'Den Ordner { $dir } gibt es nicht.',
    unwritable: '{ $path } lässt sich nicht schreiben: { $cause }',
    diskFull: 'Der Datenträger von { $dir } ist voll.',
    unknownExport: 'Diesen Export gibt es nicht. Vielleicht wurde Ringleaf neu gestartet.',
    laterManifest: 'Dieser Export stammt von einer neueren Version von Ringleaf. Aktualisieren Sie dieses Gerät.',
    damagedManifest:
      'Die Datei { $name } dieses Exports ist beschädigt ({ $cause }). Ohne diese Datei werden die anderen unter ihren Dateinamen importiert.',
  },
} satisfies Translation<typeof t>;
