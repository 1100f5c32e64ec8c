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
    product: `{ $id ->
     *[a4-21] Avery L7160
      [a4-24] Zweckform 3475
      [a4-65] Avery L7651
      [letter-30] Avery 5160
      [single-62] Brother DK-11209
      [single-57] Dymo 11354
      [single-89] Dymo 99012
    }`,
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
