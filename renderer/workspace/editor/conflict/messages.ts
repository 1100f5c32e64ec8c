import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('noteConflict', {
  conflict: 'Conflict',
  resolved: 'Resolved',
  suggestion: 'Suggestion',
  overruled: 'Overridden',
  conflicts: `{ $count ->
    [one] { $count } conflict
   *[other] { $count } conflicts
  }`,
  conflictsLeft: `{ $count ->
    [0] Ready to merge
    [one] { $count } conflict to resolve
   *[other] { $count } conflicts to resolve
  }`,
  suggestions: `{ $count ->
    [one] { $count } suggestion
   *[other] { $count } suggestions
  }`,
  suggestionHint: 'This change is added when the versions are merged.',
  review: 'Review',
  merge: 'Merge',
  nextConflict: 'Next conflict',
  position: '{ $number } of { $count }',
  previous: 'Previous change',
  next: 'Next change',
  close: 'Close',
  choice: 'Chose a version in { $title }',
  changedMeanwhile: 'Not merged, because the versions have just changed. Review them and merge again.',
});
