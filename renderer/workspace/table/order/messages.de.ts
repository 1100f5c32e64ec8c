import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  rowOrder: {
    sortBy: 'Sortieren nach',
    manual: 'Manuelle Reihenfolge',
    clearSort: 'Sortierung aufheben',
    moveUp: 'Nach oben',
    moveDown: 'Nach unten',
    drag: 'Zum Verschieben ziehen',
    moved: '„{ $record }“ verschoben',
    movedTo: '„{ $record }“ an Position { $position } von { $count } verschoben',
    movedSince: 'Jemand hat „{ $record }“ inzwischen verschoben. Die Zeile bleibt an ihrer Position.',
    notMoved: '„{ $record }“ konnte nicht verschoben werden. { $reason }',
    notSynced: 'Einige Zeilen sind noch nicht synchronisiert. Versuchen Sie es erneut, wenn mehr Geräte online sind.',
    sorted:
      'Diese Ansicht ist sortiert. Wählen Sie in den Ansichtsoptionen „Manuelle Reihenfolge“, um Zeilen zu verschieben.',
  },
} satisfies Translation<typeof t>;
