import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('deletion', {
  deleteOffline:
    'It cannot be deleted now: the devices that have it are off or out of reach. Try again when one of them is back.',
  undeleteFailed: 'Could not bring { $name } back.',
  recordStays: '{ $name } stays: { $reason }',
  changedSince: 'it has been changed since.',
  deleted: 'Deleted { $name }',
  undo: 'Undo',
  deletedByRule: 'Deleted automatically by the folder’s rule',
});
