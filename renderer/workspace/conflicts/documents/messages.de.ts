import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  documents: {
    reading: 'Dateien werden geladen…',
    differences: `{ $count ->
      [0] Keine Unterschiede im Text
      [one] Ein Unterschied im Text
     *[other] { $count } Unterschiede im Text
    }`,
    onlyText: 'Bilder, Formatierungen und Formeln werden nicht verglichen.',
    cut: 'Nur die ersten { $size } Text werden angezeigt und verglichen.',
    after: 'Nach „{ $text }“',
    nothing: 'Kein Text',
    more: 'Weitere Unterschiede anzeigen',
    noText:
      'Es konnte kein Text gelesen werden ({ $label }). Die Datei ist möglicherweise gescannt, geschützt oder beschädigt.',
    notRead: 'Die Datei konnte nicht gelesen werden ({ $label }). { $reason }',
    tryAgain: 'Erneut versuchen',
    question: 'Welche Version möchten Sie behalten?',
    keep: 'Behalten',
    keepOriginal: 'Original behalten',
    keepAll: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    keepAllText: 'Jede Version wird als eigene Datei gespeichert.',
    original: 'Original',
    image: 'Bild: { $label }',
    imageFailed: 'Die Vorschau konnte nicht geladen werden.',
    textOf: 'Dateitext: { $label }',
  },
} satisfies Translation<typeof t>;
