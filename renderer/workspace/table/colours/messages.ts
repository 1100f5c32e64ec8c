import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableColours', {
  title: 'Colour rows',
  hint: 'In this view, a row gets the colour and the label of the first rule that it meets.',
  save: 'Save',
  add: 'Add a rule',
  newRule: 'New rule',
  moveUp: 'Move “{ $name }” up',
  remove: 'Remove “{ $name }”',
  matches: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,
  name: 'Label',
  nameMissing: 'Type a label, such as “Low”. It explains the colour.',
  conditionMissing: 'Complete the condition of this rule.',
  colour: 'Colour',
  red: 'Red',
  amber: 'Amber',
  green: 'Green',
  blue: 'Blue',
  grey: 'Grey',
  when: 'When',
  formula: 'A formula is true',
  deletedColumn: 'A deleted column',
  condition: 'Condition',
  oneOf: 'is one of…',
  between: 'is in a range…',
  isEmpty: 'is empty',
  isPast: 'is before today',
  isToday: 'is today',
  isSoon: 'is in the next { $count } days',
  isBelow: 'is below { $column }',
  isAbove: 'is above { $column }',
});
