import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('rowOrder', {
  sortBy: 'Sort by',
  manual: 'Manual order',
  clearSort: 'Clear sort',
  moveUp: 'Move up',
  moveDown: 'Move down',
  drag: 'Drag to move',
  moved: 'Moved “{ $record }”',
  movedTo: 'Moved “{ $record }” to position { $position } of { $count }',
  movedSince: 'Someone has moved “{ $record }” since, so it stays where it is.',
  notMoved: 'Couldn’t move “{ $record }”. { $reason }',
  notSynced: 'Some rows haven’t synced yet. Try again when more devices are online.',
  sorted: 'This view is sorted. To move rows, choose Manual order in View options.',
});
