import { translator } from '../i18n/translator.ts';

export const t = translator('queries', {
  unknownView: 'view: There is no view “{ $name }”.',
  ambiguousView: 'view: Several views are named “{ $name }”. Use one of their ids: { $ids }',
  filterSuspended: 'view: “{ $view }” filters by the column “{ $name }”, which is gone or has another kind now.',
  unknownColumn: '{ $parameter }: There is no column “{ $name }”.',
  tooManyColumns: '{ $parameter }: At most { $max } columns are allowed.',
  badFormula: 'where: { $reason } See character { $at } of { $formula }',
  badCursor: 'after: This is not the end of a page in this order.',
  tooManySteps: 'The formulas of this query need more than { $max } steps. Simplify them, or ask for fewer columns.',
  needsOtherBucket: 'The filter or the order needs a bucket that this token may not read.',

  unreadable: 'Some records cannot be read now, such as “{ $key }” in { $bucket }.',
  tooLarge: 'JSON values over 1 MiB are left out, such as “{ $key }” in { $bucket }.',
  maybeStale: 'Devices that are offline may have later writes.',
  formulaError: 'A formula has no result for some records, such as “{ $key }”: { $reason }',
  readsKeys:
    'where: Except in = and <>, a row is read as its key. For its title, use the title column or a formula column.',
  looseSearch: 'No record contains the view’s search words, so similar words match.',
  emptyRange: 'view: The range of “{ $name }” ends before it begins, so no record matches. Swap its ends.',
  noPerson: 'The view filters by “me”, but this device names no person.',
  cellsLeftOut: 'Cells that need a bucket that this token may not read are left out.',
});
