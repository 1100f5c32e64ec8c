import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  keepRows: {
    question: 'Sind das verschiedene Zeilen mit demselben Namen?',
    keep: `{ $count ->
    [2] Beide Zeilen behalten
   *[other] Alle { $count } Zeilen behalten
  }`,
    kept: 'Als separate Zeilen behalten: { $names }',
  },
} satisfies Translation<typeof t>;
