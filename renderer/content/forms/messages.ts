import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('forms', {
  itemAdded: 'New item',
  itemAddedAbove: 'New item above',
  itemsPasted: '{ $count } items pasted',
  itemRemoved: 'Item removed',
  itemPosition: 'Place { $position } of { $count }',

  tooLong: 'This is too long for a form.',
  tooManyFields: 'A form shows up to { $max } fields; this has { $count }.',
  tooManyItems: 'A form shows up to { $max } items; this has { $count }.',
  duplicateName: 'A name stands in this twice, so a form cannot say which is meant.',
  otherShape: 'A form shows a checklist or a record; this is another shape.',
});
