import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tabular: {
    row: 'Zeile { $number }',
    rows: 'Zeilen { $first }–{ $last }',
    newRows: `{ $count ->
      [one] Neue Zeile
     *[other] Neue Zeilen
    }`,
    column: 'Spalte { $number }',
    columns: 'Spalten',
    spelling: 'Format',
    separator: `{ $name ->
      [comma] Kommas
      [semicolon] Semikolons
      [tab] Tabulatoren
     *[other] Getrennt durch { $separator }
    }`,
    whySpelling:
      'Die Versionen schreiben dieselben Werte unterschiedlich. Bitte ein Format für die zusammengeführte Datei wählen. Alle Änderungen bleiben erhalten.',
    whyRuns:
      'Die Versionen fügen dieser Liste teilweise dieselben Einträge hinzu. Bitte prüfen, welche Einträge zusammengehören.',
    whyHeader: 'Die Kopfzeile wurde geändert. Bitte prüfen, ob sie zu allen Zeilen passt.',
    whyColumns:
      'Die Spalten wurden geändert, daher lassen sich die Zeilen nicht zusammenführen. Bitte eine Version der gesamten Datei wählen.',
    whyEncodings:
      'Die Versionen verwenden unterschiedliche Zeichenkodierungen. Beim Zusammenführen könnten Buchstaben wie é und ü beschädigt werden. Bitte eine Version wählen oder alle behalten.',
    whySize:
      'CSV- und JSON-Dateien über 1 MiB lassen sich nicht zusammenführen. Bitte eine Version wählen oder alle behalten.',
    unclosedQuote: 'In einer Zelle fehlt das schließende Anführungszeichen (").',
  },
} satisfies Translation<typeof t>;
