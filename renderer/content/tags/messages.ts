import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('tags', {
  loading: 'Loading tags…',
  failed: 'Couldn’t load tags',
  noTags: 'No tags yet',
  noTagsHint: 'Add a tag such as #urgent to a note to see it here.',
  noteCount: `{ $count ->
    [one] { $count } note
   *[other] { $count } notes
  }`,
  notesLoading: 'Loading notes…',
  notesFailed: 'Couldn’t load notes. { $reason }',
  noNotes: 'No notes on this device have this tag.',
  showMore: 'Show more',
});
