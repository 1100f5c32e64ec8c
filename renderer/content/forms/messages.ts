import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('forms', {
  itemAdded: 'Item added',
  itemAddedAbove: 'Item added above',
  itemsPasted: '{ $count } items pasted',
  itemRemoved: 'Item removed',
  itemPosition: 'Position { $position } of { $count }',

  tooLong: 'This item is too long to show as a form.',
  tooManyFields: 'Forms can show up to { $max } fields. This one has { $count }.',
  tooManyItems: 'Checklists can show up to { $max } items. This one has { $count }.',
  duplicateName: 'Can’t show a form because two fields have the same name.',
  otherShape: 'Only checklists and JSON objects can be shown as a form.',
});
