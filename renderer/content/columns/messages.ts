import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('linkedRecords', {
  pageText: 'Page text',
  edited: 'edited',
  namesake: '{ $place } of { $count }',
  linkGone: 'Record not found',
  linkGoneReason: 'The linked record was deleted, or has not reached this device yet.',
  recordGone: '“{ $key }” was deleted or renamed meanwhile.',
});
