import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  passages: {
    original: 'Original',
    originalText: 'Original: { $text }',
    addNothing: 'Nichts hinzufügen',
    removed: 'Entfernt',
    blank: 'Kein Text',
    keepBoth: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    interdependent: 'Diese Änderung widerspricht möglicherweise einer anderen Änderung in diesem Text.',
    automatic: 'Automatisch zusammengeführt',
    review: 'Prüfen',
    unchangedLines: `{ $count ->
      [one] { $count } unveränderte Zeile anzeigen
     *[other] { $count } unveränderte Zeilen anzeigen
    }`,
    combine: 'Änderungen kombinieren',
    change: 'Änderung { $number } von { $count }',
    nothing: 'kein Text',
    newLine: 'Zeilenumbruch',
    space: 'Leerzeichen',
    changesLeft: `{ $count ->
      [one] { $count } offene Änderung
     *[other] { $count } offene Änderungen
    }`,
  },
} satisfies Translation<typeof t>;
