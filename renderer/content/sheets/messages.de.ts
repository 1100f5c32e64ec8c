import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  'sheet-preview': {
    showAs: 'Anzeigen als',
    table: 'Tabelle',
    text: 'Text',
    sheets: 'Tabellenblätter',
    hiddenSheet: '{ $name } (ausgeblendet)',
    cellsOf: 'Zellen von { $title }',
    cellContent: 'Zellinhalt',
    rowNumbers: 'Zeile',
    loading: 'Tabelle wird geladen…',
    loadingRows: 'Zeilen werden geladen…',
    rows: `{ $count ->
      [one] { $count } Zeile
     *[other] { $count } Zeilen
    }`,
    firstRows: `{ $count ->
      [one] Nur die erste Zeile wird angezeigt.
     *[other] Nur die ersten { $count } Zeilen werden angezeigt.
    }`,
    tooLong: 'Öffnen Sie die Datei in einer Tabellenkalkulation, um den Rest zu sehen.',
    empty: 'Dieses Tabellenblatt ist leer',
    onlyDrawings: 'Dieses Tabellenblatt enthält nur Diagramme oder Bilder',
    noDrawings: 'Die Vorschau zeigt die Diagramme und Bilder dieses Tabellenblatts nicht.',
    openForDrawings: 'Öffnen Sie die Datei in einer Tabellenkalkulation, um sie zu sehen.',
    failed: 'Die Tabelle konnte nicht angezeigt werden',
    retry: 'Erneut versuchen',
    copy: 'Kopieren',
    copied: 'In die Zwischenablage kopiert',
    copiedLoaded: 'Die bisher geladenen Zeilen wurden kopiert.',
    copyFailed: 'Die Zellen konnten nicht kopiert werden.',
    copyTooLarge: 'Sie können bis zu { $max } Zellen auf einmal kopieren. Wählen Sie weniger Zellen aus.',
  },
} satisfies Translation<typeof t>;
