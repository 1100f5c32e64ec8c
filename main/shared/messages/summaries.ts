import { translator } from '../i18n/translator.ts';

export const t = translator('summaries', {
  allDone: `{ $count ->
    [one] Done
   *[other] All { $count } done
  }`,
  itemsLeft: '{ $count } left: { $items }',
  entries: `{ $count ->
    [one] { $count } entry
   *[other] { $count } entries
  }`,
  fieldYes: '{ $name }: yes',
  fieldNo: '{ $name }: no',
});
