import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('deletion', {
  deleteOffline:
    "Couldn't delete this item because the devices that store it are offline. Try again when one is online.",
  undeleteFailed: "Couldn't restore { $name }.",
  recordStays: "Couldn't delete { $name }. { $reason }",
  changedSince: 'The item has been edited in the meantime.',
  deleted: 'Deleted { $name }',
  undo: 'Undo',
  deletedByRule: 'Deleted automatically by a folder rule',
});
