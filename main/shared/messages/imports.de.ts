import type { Translation } from '../i18n/translator.ts';
import type { t } from './imports.ts';

export default {
  imports: {
    tooLargeToRead: '{ $name } ist größer als { $mib } MiB und lässt sich nicht umwandeln.',
    notEnex: '{ $name } ist kein Export von Evernote.',
    enexTruncated: '{ $name } endet zu früh, etwa nach einem abgebrochenen Download. Exportieren Sie die Datei erneut.',
    documentDamaged: '{ $name } ist beschädigt oder kein Word-Dokument.',
    documentProtected:
      '{ $name } ist mit einem Passwort geschützt oder stammt aus Word 2003 oder älter. Speichern Sie das Dokument ohne Passwort als DOCX.',
    documentTooLarge: '{ $name } ist entpackt zu groß: Der Text hat mehr als { $mib } MiB oder { $elements } Elemente.',
  },
} satisfies Translation<typeof t>;
