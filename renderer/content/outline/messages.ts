import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('outline', {
  panel: 'Outline and links',
  outline: 'Outline',
  noHeadings: 'No headings yet',
  linkedFrom: 'Linked from',
  count: '· { $count }',
  sumOf: 'Sum of { $column }',
  showMore: 'Show more',
  showFewer: 'Show less',
  moreIn: '{ $count } more in { $table }',
  andMore: '{ $names } and { $more } more',
  losesLink: `{ $count ->
     [one] 1 row in { $table } links to this item: { $names }.
    *[other] { $count } rows in { $table } link to this item: { $names }.
  }`,
  rowsUnchecked: 'Some rows couldn’t be checked for links to this item.',
  linksPartial: 'Links may be missing until all devices are online and synced.',
  linksLoading: 'Loading links…',
  linksFailed: 'Couldn’t load links. { $reason }',
  noLinks: 'No backlinks',
});
