import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  outline: { panel: 'Gliederung und Links', outline: 'Gliederung', noHeadings: 'Diese Notiz hat keine Überschriften.' },
} satisfies Translation<typeof t>;
