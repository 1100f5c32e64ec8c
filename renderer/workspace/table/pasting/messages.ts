import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tablePasting', {
  title: 'Create what is new?',
  description: 'The pasted cells name things that do not exist yet.',
  newRows: `{ $count ->
    [one] 1 new row in “{ $name }”
   *[other] { $count } new rows in “{ $name }”
  }`,
  newChoices: `{ $count ->
    [one] 1 new choice for “{ $name }”
   *[other] { $count } new choices for “{ $name }”
  }`,
  more: 'and { $count } more',
  create: 'Create and paste',
  skip: 'Only paste',
  namesakes: `{ $count ->
    [one] Another row is also called “{ $name }”.
   *[other] { $count } new rows share their names with other rows, such as “{ $name }”.
  }`,
});
