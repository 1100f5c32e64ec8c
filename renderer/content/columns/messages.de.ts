import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  linkedRecords: {
    pageText: 'Seitentext',
    edited: 'bearbeitet',
    namesake: '{ $place } von { $count }',
    linkGone: 'Eintrag nicht gefunden',
    linkGoneReason: 'Der verlinkte Eintrag wurde gelöscht oder hat dieses Gerät noch nicht erreicht.',
    recordGone: '„{ $key }“ wurde inzwischen gelöscht oder umbenannt.',
  },
} satisfies Translation<typeof t>;
