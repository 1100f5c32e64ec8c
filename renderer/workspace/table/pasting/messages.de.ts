import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tablePasting: {
    title: 'Fehlende Werte erstellen?',
    description: 'Die eingefügten Zellen verweisen auf Zeilen oder Optionen, die es noch nicht gibt.',
    newRows: `{ $count ->
    [one] 1 neue Zeile in „{ $name }“
   *[other] { $count } neue Zeilen in „{ $name }“
  }`,
    newChoices: `{ $count ->
    [one] 1 neue Option für „{ $name }“
   *[other] { $count } neue Optionen für „{ $name }“
  }`,
    more: 'und { $count } weitere',
    create: 'Erstellen und einfügen',
    skip: 'Nur einfügen',
    namesakes: `{ $count ->
    [one] Eine andere Zeile heißt auch „{ $name }“.
   *[other] { $count } neue Zeilen heißen wie andere Zeilen, etwa „{ $name }“.
  }`,
  },
} satisfies Translation<typeof t>;
