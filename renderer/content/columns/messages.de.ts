import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  linkedRecords: {
    pageText: 'Seitentext',
    edited: 'bearbeitet',
    namesake: '{ $place } von { $count }',
    linkGone: 'Zeile nicht gefunden',
    linkGoneReason: 'Die verknüpfte Zeile wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    recordGone: '„{ $key }“ wurde inzwischen gelöscht oder umbenannt.',
  },
} satisfies Translation<typeof t>;
