import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  noteClipboard: {
    pasting: 'Wird eingefügt…',
    picturesLoading:
      'Einige Bilder werden noch geladen. Kopieren Sie gleich erneut, um sie in eine andere App einzufügen.',
    picturesLinked: `{ $count ->
      [one] Ein Bild bleibt auf seiner Webseite und ist in der Notiz verlinkt.
     *[other] { $count } Bilder bleiben auf ihrer Webseite und sind in der Notiz verlinkt.
    }`,
    picturesMissing: `{ $count ->
      [one] Ein Bild wurde nicht mit dem Text übernommen.
     *[other] { $count } Bilder wurden nicht mit dem Text übernommen.
    }`,
    copyPictureAlone: `{ $count ->
      [one] Um es hier zu speichern, kopieren Sie das Bild einzeln.
     *[other] Um ein Bild hier zu speichern, kopieren Sie es einzeln.
    }`,
  },
} satisfies Translation<typeof t>;
