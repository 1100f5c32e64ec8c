import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('tags', {
  loading: 'Loading tags…',
  failed: 'Couldn’t load tags',
  partial: 'Tags and notes may be missing because some devices didn’t respond.',
  suggestionsPartial: 'Tags may be missing because some devices didn’t respond.',
  noTags: 'No tags yet',
  noTagsHint: 'Add a tag such as #urgent to a note to see it here.',
  noteCount: `{ $count ->
    [one] { $count } note
   *[other] { $count } notes
  }`,
  notesLoading: 'Loading notes…',
  notesFailed: 'Couldn’t load notes. { $reason }',
  notesPartial: 'Other devices may have more notes with this tag.',
  noNotes: 'No notes have this tag.',
  showMore: 'Show more',
});
