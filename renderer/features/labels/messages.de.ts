import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  labels: {
    title: 'Etiketten drucken',
    format: 'Etiketten',
    sheetFormat: `{ $paper ->
      [letter] Letter
     *[a4] A4
    }, { $count } Stück zu { $width } × { $height } mm ({ $product })`,
    singleFormat: 'Etikettendrucker, { $width } × { $height } mm ({ $product })',
    column: 'Zusätzlich drucken',
    noColumn: 'Keine Spalte',
    start: 'Bei Etikett beginnen',
    startHint: 'Auf einem angebrochenen Bogen, zeilenweise gezählt.',
    startInvalid: 'Geben Sie eine Zahl von 1 bis { $limit } ein.',
    preview: 'Vorschau der ersten Seite',
    preparing: 'Etiketten werden vorbereitet: { $done } von { $count }',
    count: `{ $count ->
      [one] Ein Etikett.
     *[other] { $count } Etiketten.
    }`,
    onSheets: `{ $count ->
      [one] Ein Etikett
     *[other] { $count } Etiketten
    } auf { $sheets ->
      [one] einem Bogen
     *[other] { $sheets } Bögen
    }.`,
    omitted: `{ $count ->
      [one] Einen Datensatz gibt es nicht mehr.
     *[other] { $count } Datensätze gibt es nicht mehr.
    }`,
    scaleHint: 'Drucken Sie mit 100 % und ohne Ränder.',
    tooMany:
      'Bis zu { $limit } Etiketten lassen sich auf einmal drucken, dies sind { $count }. Wählen Sie weniger Datensätze aus.',
    failed: 'Die Etiketten konnten nicht vorbereitet werden. { $reason }',
    print: 'Drucken',
    close: 'Schließen',
    deleted: 'Dieses Etikett gehört zu „{ $title }“ in { $folder }. Der Datensatz wurde gelöscht.',
    showTrash: 'Papierkorb anzeigen',
    unknown:
      'Kein Datensatz hat dieses Etikett. Es kann zu einem anderen Team gehören oder zu einem Gerät, das noch nicht abgeglichen ist.',
    arriving:
      'Der Datensatz dieses Etiketts wurde verschoben, und dieses Gerät empfängt das noch. Scannen Sie es gleich noch einmal.',
    lookupFailed: 'Das Etikett konnte nicht nachgeschlagen werden. { $reason }',
  },
} satisfies Translation<typeof t>;
