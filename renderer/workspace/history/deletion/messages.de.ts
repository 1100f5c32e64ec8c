import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  deletion: {
    deleteOffline:
      'Das Element konnte nicht gelöscht werden, da die Geräte mit einer Kopie offline sind. Versuchen Sie es erneut, sobald eines online ist.',
    undeleteFailed: '{ $name } konnte nicht wiederhergestellt werden.',
    recordStays: '{ $name } konnte nicht gelöscht werden. { $reason }',
    changedSince: 'Das Element wurde inzwischen bearbeitet.',
    deleted: '{ $name } gelöscht',
    undo: 'Rückgängig',
    deletedByRule: 'Automatisch durch eine Ordnerregel gelöscht',
  },
} satisfies Translation<typeof t>;
