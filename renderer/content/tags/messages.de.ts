import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tags: {
    loading: 'Tags werden geladen…',
    failed: 'Tags konnten nicht geladen werden',
    partial: 'Möglicherweise fehlen Tags und Notizen, weil einige Geräte nicht geantwortet haben.',
    suggestionsPartial: 'Möglicherweise fehlen Tags, weil einige Geräte nicht geantwortet haben.',
    noTags: 'Noch keine Tags',
    noTagsHint: 'Fügen Sie einer Notiz einen Tag wie #dringend hinzu, damit er hier erscheint.',
    noteCount: `{ $count ->
      [one] { $count } Notiz
     *[other] { $count } Notizen
    }`,
    notesLoading: 'Notizen werden geladen…',
    notesFailed: 'Notizen konnten nicht geladen werden. { $reason }',
    notesPartial: 'Auf anderen Geräten kann es weitere Notizen mit diesem Tag geben.',
    noNotes: 'Keine Notiz hat diesen Tag.',
    showMore: 'Mehr anzeigen',
  },
} satisfies Translation<typeof t>;
