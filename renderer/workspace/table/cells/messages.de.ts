import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableCells: {
    takeOne: 'Eins entnehmen',
    addOne: 'Eins hinzufügen',
    adds: '{ $amount } dazu, ergibt { $sum }',
    takes: '{ $amount } weniger, ergibt { $sum }',
    noNumberToAddTo:
      'Bei „{ $name }“ steht keine Zahl zum Addieren. Korrigieren Sie die Zelle oder lassen Sie sie aus.',
    tooManyCounts: 'Wählen Sie höchstens { $count } Bestände aus, um sie auf einmal zu ändern.',
    fileMissing: '„{ $name }“ wurde gelöscht oder hat dieses Gerät noch nicht erreicht.',
    computed: 'Eine Formel berechnet diese Spalte. Ändern Sie sie im Spaltenkopf.',
    notACount: 'Nur eine Zahl in einer Bestandsspalte lässt sich erhöhen oder verringern.',
  },
} satisfies Translation<typeof t>;
