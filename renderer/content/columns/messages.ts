import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('linkedRecords', {
  pageText: 'Page text',
  edited: 'edited',
  namesake: '{ $place } of { $count }',
  linkGone: 'Row not found',
  linkGoneReason: 'The linked row was deleted or hasn’t synced to this device yet.',
  recordGone: '“{ $key }” has been deleted or renamed.',
});
