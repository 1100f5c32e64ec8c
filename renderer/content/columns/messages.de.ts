import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  linkedRecords: {
    linkGone: 'Eintrag nicht gefunden',
    recordGone: '„{ $key }“ wurde inzwischen gelöscht oder umbenannt.',
  },
} satisfies Translation<typeof t>;
