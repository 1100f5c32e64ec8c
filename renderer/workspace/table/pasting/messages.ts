import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('tablePasting', {
  title: 'Create missing values?',
  description: 'The pasted cells refer to rows or choices that don’t exist yet.',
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
  skip: 'Paste only',
  namesakes: `{ $count ->
    [one] Another row is also named “{ $name }”.
   *[other] { $count } new rows have the same name as another row, such as “{ $name }”.
  }`,
});
