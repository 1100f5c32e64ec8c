import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('keepRows', {
  question: 'Are these different rows with the same name?',
  keep: `{ $count ->
    [2] Keep both rows
   *[other] Keep all { $count } rows
  }`,
  kept: 'Kept as separate rows: { $names }',
});
