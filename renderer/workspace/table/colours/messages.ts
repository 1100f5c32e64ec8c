import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tableColours', {
  title: 'Row colours',
  hint: 'In this view, each row gets the colour and label of the first rule it matches.',
  save: 'Save',
  add: 'Add rule',
  newRule: 'New rule',
  moveUp: 'Move “{ $name }” up',
  remove: 'Remove “{ $name }”',
  matches: `{ $count ->
    [one] 1 row
   *[other] { $count } rows
  }`,
  name: 'Label',
  nameMissing: 'Enter a label for this colour, such as “Low”.',
  conditionMissing: 'Complete this rule’s condition.',
  colour: 'Colour',
  red: 'Red',
  amber: 'Amber',
  green: 'Green',
  blue: 'Blue',
  grey: 'Grey',
  when: 'When',
  formula: 'Formula is true',
  deletedColumn: 'Deleted column',
  condition: 'Condition',
  oneOf: 'is one of…',
  between: 'is between…',
  isEmpty: 'is empty',
  isPast: 'is before today',
  isToday: 'is today',
  isSoon: 'is in the next { $count } days',
  isBelow: 'is less than { $column }',
  isAbove: 'is greater than { $column }',
});
