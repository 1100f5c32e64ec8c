import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  passages: {
    chooseEach: 'Oder Änderungen einzeln prüfen',
    change: 'Änderung { $number } von { $count }',
    nothing: 'kein Text',
    newLine: 'Zeilenumbruch',
    space: 'Leerzeichen',
    combined: 'einzeln ausgewählt',
    changesLeft: `{ $count ->
      [one] { $count } offene Änderung
     *[other] { $count } offene Änderungen
    }`,
  },
} satisfies Translation<typeof t>;
