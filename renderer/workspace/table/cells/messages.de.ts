import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableCells: {
    takeOne: 'Um 1 verringern',
    addOne: 'Um 1 erhöhen',
    adds: 'Plus { $amount } (neuer Wert: { $sum })',
    takes: 'Minus { $amount } (neuer Wert: { $sum })',
    noNumberToAddTo:
      'Die Zelle in „{ $name }“ enthält keine Zahl. Korrigieren Sie sie oder heben Sie ihre Auswahl auf.',
    tooManyCounts: 'Sie können höchstens { $count } Bestände auf einmal ändern.',
    fileMissing: '„{ $name }“ wurde gelöscht oder noch nicht mit diesem Gerät synchronisiert.',
    computed: 'Diese Spalte wird berechnet. Bearbeiten Sie die Formel im Spaltenkopf.',
    notACount: 'Nur eine Zahl in einer Bestandsspalte lässt sich erhöhen oder verringern.',
  },
} satisfies Translation<typeof t>;
