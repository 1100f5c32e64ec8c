import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('deletion', {
  deleteOffline: 'Can’t delete this item while the devices that store it are offline. Try again later.',
  undeleteFailed: 'Couldn’t restore { $name }.',
  recordStays: 'Couldn’t delete { $name }. { $reason }',
  changedSince: 'The item has since been edited.',
  deleted: 'Deleted { $name }',
  undo: 'Undo',
  deletedByRule: 'Deleted automatically by a folder rule',
});
