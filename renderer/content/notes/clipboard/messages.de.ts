import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  noteClipboard: {
    pasting: 'Wird eingefügt…',
    picturesLoading:
      'Einige Bilder werden noch geladen. Kopieren Sie gleich erneut, um sie in eine andere App einzufügen.',
    picturesLinked: `{ $count ->
      [one] 1 Bild aus dem Web wurde als Link eingefügt.
     *[other] { $count } Bilder aus dem Web wurden als Links eingefügt.
    }`,
    picturesMissing: `{ $count ->
      [one] 1 Bild konnte nicht eingefügt werden.
     *[other] { $count } Bilder konnten nicht eingefügt werden.
    }`,
    copyPictureAlone: `{ $count ->
      [one] Kopieren Sie das Bild einzeln, um es hinzuzufügen.
     *[other] Kopieren Sie die Bilder einzeln, um sie hinzuzufügen.
    }`,
  },
} satisfies Translation<typeof t>;
