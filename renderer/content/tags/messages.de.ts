import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tags: {
    loading: 'Tags werden gelesen …',
    failed: 'Die Tags konnten nicht gelesen werden',
    noTags: 'Noch keine Tags',
    noTagsHint: 'Schreiben Sie ein Wort wie #dringend in eine Notiz, dann steht es hier.',
    noteCount: `{ $count ->
      [one] { $count } Notiz
     *[other] { $count } Notizen
    }`,
    notesLoading: 'Notizen werden gesucht …',
    notesFailed: 'Die Notizen konnten nicht aufgelistet werden. { $reason }',
    noNotes: 'Keine Notiz auf diesem Gerät hat diesen Tag.',
    showMore: 'Mehr anzeigen',
  },
} satisfies Translation<typeof t>;
