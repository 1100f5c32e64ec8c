import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tags: {
    loading: 'Tags werden geladen…',
    failed: 'Tags konnten nicht geladen werden',
    noTags: 'Noch keine Tags',
    noTagsHint: 'Fügen Sie einer Notiz einen Tag wie #dringend hinzu, damit er hier erscheint.',
    noteCount: `{ $count ->
      [one] { $count } Notiz
     *[other] { $count } Notizen
    }`,
    notesLoading: 'Notizen werden geladen…',
    notesFailed: 'Notizen konnten nicht geladen werden. { $reason }',
    noNotes: 'Keine Notiz auf diesem Gerät hat diesen Tag.',
    showMore: 'Mehr anzeigen',
  },
} satisfies Translation<typeof t>;
