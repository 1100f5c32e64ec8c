import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  labels: {
    title: 'Etiketten drucken',
    format: 'Etikettenformat',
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
    column: 'Zusätzliche Spalte',
    noColumn: 'Keine',
    start: 'Bei Etikett beginnen',
    startHint: 'Für angebrochene Bögen. Zählen Sie zeilenweise.',
    startInvalid: 'Geben Sie eine Zahl von 1 bis { $limit } ein.',
    preview: 'Vorschau der ersten Seite',
    preparing: 'Etiketten werden vorbereitet ({ $done } von { $count })…',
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
      [one] 1 Element existiert nicht mehr.
     *[other] { $count } Elemente existieren nicht mehr.
    }`,
    scaleHint: 'Drucken Sie mit 100 % und ohne Ränder.',
    tooMany:
      'Sie können bis zu { $limit } Etiketten auf einmal drucken, haben aber { $count } ausgewählt. Wählen Sie weniger Elemente aus.',
    failed: 'Die Etiketten konnten nicht vorbereitet werden. { $reason }',
    print: 'Drucken',
    close: 'Schließen',
    deleted: 'Dieses Etikett gehört zu „{ $title }“. Das Element wurde aus { $folder } gelöscht.',
    showTrash: 'Papierkorb öffnen',
    unknown:
      'Kein Element passt zu diesem Etikett. Es gehört möglicherweise zu einem anderen Team oder wurde noch nicht synchronisiert.',
    arriving: 'Dieses Element wurde verschoben und wird noch synchronisiert. Scannen Sie das Etikett gleich erneut.',
    lookupFailed: 'Das Etikett konnte nicht nachgeschlagen werden. { $reason }',
  },
} satisfies Translation<typeof t>;
