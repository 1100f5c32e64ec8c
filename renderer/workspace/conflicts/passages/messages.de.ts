import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  passages: {
    chooseEach: 'Oder jede Änderung einzeln wählen',
    change: 'Änderung { $number } von { $count }',
    nothing: 'nichts',
    newLine: 'neue Zeile',
    space: 'Leerzeichen',
    combined: 'jede Änderung einzeln',
    changesLeft: `{ $count ->
      [one] noch eine Änderung offen
     *[other] noch { $count } Änderungen offen
    }`,
  },
} satisfies Translation<typeof t>;
