import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('checklistMerge', {
  order: 'Order of items',
  untitled: 'Untitled item',
  noItems: 'No items',
  askOrder: 'Which order do you want to keep?',
  askRemoved: 'Keep or remove this item?',
  askDuplicate: 'This item was added more than once. Keep this copy too?',
  askWording: 'Which wording do you want to keep?',
  askDone: 'Is this item done?',
  askVersion: 'Which version of this item do you want to keep?',
  added: 'Added',
  removed: 'Removed',
  notListed: 'Not in the list',
  done: 'Done',
  notDone: 'Not done',
});
