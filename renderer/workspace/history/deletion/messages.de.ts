import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  deletion: {
    deleteOffline:
      'Löschen ist gerade nicht möglich: Die Geräte, die es haben, sind aus oder nicht erreichbar. Versuchen Sie es erneut, wenn eines zurück ist.',
    undeleteFailed: '{ $name } konnte nicht wiederhergestellt werden.',
    recordStays: '{ $name } bleibt: { $reason }',
    changedSince: 'Es wurde seitdem geändert.',
    deleted: '{ $name } gelöscht',
    undo: 'Rückgängig',
    deletedByRule: 'Nach der Regel des Ordners automatisch gelöscht',
  },
} satisfies Translation<typeof t>;
