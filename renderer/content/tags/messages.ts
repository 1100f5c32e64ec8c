import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('tags', {
  loading: 'Reading the tags…',
  failed: 'The tags could not be read',
  noTags: 'No tags yet',
  noTagsHint: 'Write a word such as #urgent in a note, and it is listed here.',
  noteCount: `{ $count ->
    [one] { $count } note
   *[other] { $count } notes
  }`,
  notesLoading: 'Looking for notes…',
  notesFailed: 'The notes could not be listed. { $reason }',
  noNotes: 'No note on this device has this tag.',
  showMore: 'Show more',
});
