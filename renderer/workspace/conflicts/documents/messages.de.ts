import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  documents: {
    reading: 'Die Dateien werden gelesen…',
    differences: `{ $count ->
      [0] Keine Unterschiede im Text
      [one] Ein Unterschied im Text
     *[other] { $count } Unterschiede im Text
    }`,
    onlyText: 'Bilder, Formatierungen und Formeln werden nicht verglichen.',
    cut: 'Nur die ersten { $size } Text werden gezeigt und verglichen.',
    after: 'Nach „{ $text }“',
    nothing: 'hier steht nichts',
    more: 'Weitere Unterschiede anzeigen',
    noText: '{ $label }: Es ließ sich kein Text lesen. Die Datei ist vielleicht gescannt, geschützt oder beschädigt.',
    notRead: '{ $label }: Die Datei ließ sich nicht lesen. { $reason }',
    tryAgain: 'Erneut versuchen',
    previews: 'Vorschau',
    textOf: 'Text der Datei: { $label }',
  },
} satisfies Translation<typeof t>;
