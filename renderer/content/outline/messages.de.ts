import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  outline: {
    panel: 'Gliederung und Links',
    outline: 'Gliederung',
    noHeadings: 'Diese Notiz hat keine Überschriften.',
    linksHere: 'Links hierher',
    linksLoading: 'Links werden gesucht …',
    linksFailed: 'Die Links konnten nicht gelesen werden. { $reason }',
    noLinks: 'Nichts auf diesem Gerät verlinkt hierher.',
  },
} satisfies Translation<typeof t>;
