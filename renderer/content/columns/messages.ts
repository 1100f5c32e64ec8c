import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('linkedRecords', {
  linkGone: 'Record not found',
  recordGone: '“{ $key }” was deleted or renamed meanwhile.',
});
