import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  forms: {
    itemAdded: 'Punkt hinzugefügt',
    itemAddedAbove: 'Punkt darüber hinzugefügt',
    itemsPasted: '{ $count } Punkte eingefügt',
    itemRemoved: 'Punkt entfernt',
    itemPosition: 'Position { $position } von { $count }',

    tooLong: 'Dieses Element ist zu lang für ein Formular.',
    tooManyFields: 'Ein Formular zeigt bis zu { $max } Felder, hier sind es { $count }.',
    tooManyItems: 'Eine Checkliste zeigt bis zu { $max } Punkte, hier sind es { $count }.',
    duplicateName: 'Das Formular kann nicht angezeigt werden, weil zwei Felder denselben Namen haben.',
    otherShape: 'Nur Checklisten und JSON-Objekte können als Formular angezeigt werden.',
  },
} satisfies Translation<typeof t>;
