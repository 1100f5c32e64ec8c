import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  deletion: {
    deleteOffline:
      'Löschen ist nicht möglich, solange die Geräte mit einer Kopie offline sind. Versuchen Sie es später erneut.',
    undeleteFailed: '{ $name } konnte nicht wiederhergestellt werden.',
    recordStays: '{ $name } nicht gelöscht. { $reason }',
    changedSince: 'Das Element wurde seitdem geändert.',
    deleted: '{ $name } gelöscht',
    undo: 'Rückgängig',
    deletedByRule: 'Automatisch durch eine Ordnerregel gelöscht',
  },
} satisfies Translation<typeof t>;
