import type { Translation } from '../i18n/translator.ts';
import type { t } from './summaries.ts';

export default {
  summaries: {
    allDone: `{ $count ->
      [one] Erledigt
     *[other] Alle { $count } erledigt
    }`,
    itemsLeft: '{ $count } offen: { $items }',
    entries: `{ $count ->
      [one] { $count } Element
     *[other] { $count } Elemente
    }`,
    fieldYes: '{ $name }: ja',
    fieldNo: '{ $name }: nein',
  },
} satisfies Translation<typeof t>;
