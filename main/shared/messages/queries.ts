import { translator } from '../i18n/translator.ts';

export const t = translator('queries', {
  unknownView: 'view: There is no view “{ $name }”.',
  ambiguousView: 'view: Several views are named “{ $name }”. Use one of their IDs: { $ids }',
  filterSuspended: 'view: “{ $view }” filters by the column “{ $name }”, which was deleted or changed type.',
  unknownColumn: '{ $parameter }: There is no column “{ $name }”.',
  tooManyColumns: '{ $parameter }: At most { $max } columns are allowed.',
  badFormula: 'where: { $reason } See character { $at } of { $formula }',
  badCursor: 'after: This cursor isn’t valid for this sort order.',
  tooManySteps: 'This query’s formulas exceed the limit of { $max } steps. Simplify them or request fewer columns.',
  needsOtherBucket: 'The filter or sort order uses a bucket that this token doesn’t have permission to read.',

  unreadable: 'Couldn’t read some records, such as “{ $key }” in { $bucket }.',
  tooLarge: 'JSON values over 1 MiB were skipped, such as “{ $key }” in { $bucket }.',
  rounded: 'The number { $number } in “{ $key }” was rounded. Leave its field out, or store it as text.',
  maybeStale: 'Offline devices may have newer changes.',
  formulaError: 'A formula has no result for some records, such as “{ $key }”: { $reason }',
  readsKeys:
    'where: A row evaluates to its key, except with = and <>. To match its title, use the title column or a formula column.',
  looseSearch: 'No records match the view’s search exactly, so similar words were matched.',
  emptyRange: 'view: The range for “{ $name }” ends before it starts, so no records match. Swap the start and end.',
  noPerson: 'The view filters by “me”, but no user name is set on this device.',
  cellsLeftOut: 'Some cells were skipped because they use a bucket that this token doesn’t have permission to read.',
});
